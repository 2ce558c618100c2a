/** The banner on an outage's page while its walkthrough is not leading. */
import type { Outage } from '../../../labs/outages/index';
import { A_MODEL } from '../../../labs/outages/words';
import { OUTAGE_LAB } from '../../../scenario/types';
import { Button } from '../../../ui/button';
import { useGuide } from '../../state/guide';
import { useShare } from '../../state/share';
import { withGuides } from '../guide/with-guides';
import { Banner } from '../share/banner';
import { Sources } from './about';

/** Explains that the run is a model, and offers to play the walkthrough. */
export function OutageBanner({ outage }: { outage: Outage }) {
  const hasArrived = useShare((share) => share.hasArrived);
  const isWalkthroughLeading = useGuide(({ guide, phase }) => guide?.id === 'tour' && phase !== 'astray');
  const isOpen = useGuide(({ guide }) => guide?.id === 'tour');
  if (!hasArrived || isWalkthroughLeading) return null;
  const play = (): void => {
    // Keep `history.state`, which lets the walkthrough resume at the slide where the user left it.
    history.replaceState(history.state, '', `#/${OUTAGE_LAB}${outage.id}`);
    void withGuides((code) => code.showGuide('tour', 'goOn'));
  };
  return (
    <Banner text={A_MODEL}>
      <Sources outage={outage} />
      {!isOpen && (
        <Button size="small" look="primary" onClick={play}>
          Play the outage
        </Button>
      )}
    </Banner>
  );
}

/** The banner on an outage's page while its walkthrough is not leading. */
import type { Outage } from '../../../labs/outages/index';
import { A_MODEL } from '../../../labs/outages/words';
import { OUTAGE_LAB } from '../../../scenario/system/types';
import { Button } from '../../../ui/button';
import { tellCause, useIsCauseOpen } from '../../state/cause';
import { useGuide } from '../../state/guide';
import { useShare } from '../../state/share';
import { withGuides } from '../guide/with-guides';
import { Banner } from '../share/banner';
import { Sources } from './about';

/** Explains that the run is a model, and offers the cause and the walkthrough. */
export function OutageBanner({ outage }: { outage: Outage }) {
  const hasArrived = useShare((share) => share.hasArrived);
  const isWalkthroughLeading = useGuide(({ guide, phase }) => guide?.id === 'tour' && phase !== 'astray');
  const isOpen = useGuide(({ guide }) => guide?.id === 'tour');
  const isCauseOpen = useIsCauseOpen();
  if (!hasArrived || isWalkthroughLeading) return null;
  const play = (): void => {
    // Keep `history.state`, which lets the walkthrough resume at the slide where the user left it.
    history.replaceState(history.state, '', `#/${OUTAGE_LAB}${outage.id}`);
    void withGuides((code) => code.showGuide('tour', 'goOn'));
  };
  return (
    <Banner text={isCauseOpen ? A_MODEL : `${outage.summary}. ${A_MODEL}`}>
      <Sources outage={outage} />
      {isCauseOpen && (
        <Button size="small" onClick={tellCause}>
          Tell me the cause
        </Button>
      )}
      {!isOpen && (
        <Button size="small" look="primary" onClick={play}>
          Play the outage
        </Button>
      )}
    </Banner>
  );
}

import type { Outage } from '../../../labs/outages/index';
import { A_MODEL } from '../../../labs/outages/words';
import { OUTAGE_LAB } from '../../../scenario/types';
import { Button } from '../../../ui/button';
import { useGuide } from '../../state/guide';
import { useShare } from '../../state/share';
import { withGuides } from '../guide/with-guides';
import { Line } from '../share/line';
import { Sources } from './about';

/** Without the card of the outage, a line says what the run is, and leads to the stops. */
export function WayBack({ outage }: { outage: Outage }) {
  const hasArrived = useShare((share) => share.hasArrived);
  const isTold = useGuide(({ guide, phase }) => guide?.id === 'tour' && phase !== 'astray');
  const isOpen = useGuide(({ guide }) => guide?.id === 'tour');
  if (!hasArrived || isTold) return null;
  const play = (): void => {
    // The entry of the history knows the stop at which the visitor has left.
    history.replaceState(history.state, '', `#/${OUTAGE_LAB}${outage.id}`);
    void withGuides((code) => code.showGuide('tour', 'goOn'));
  };
  return (
    <Line text={A_MODEL}>
      <Sources outage={outage} />
      {!isOpen && (
        <Button size="small" look="primary" onClick={play}>
          Play the outage
        </Button>
      )}
    </Line>
  );
}

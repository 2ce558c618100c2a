/**
 * Banners about opening a run: replay progress, the way back to an enclosing system, an autosaved run to restore, and
 * the shared moment that was opened.
 */
import { Play } from 'lucide-react';
import { Button } from '../../../ui/button';
import { DismissButton } from '../../../ui/dismiss-button';
import { lazyComponent } from '../../state/loading/lazy-component';
import { formatMoment } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { Banner } from './banner';
import { openMoment } from './open';
import { useShare } from '../../state/share';

const RestoreBanner = lazyComponent(
  'The notice about your last run',
  async () => (await import('./offer-line')).RestoreBanner,
  {
    waiting: null,
  },
);

export function MomentBar() {
  const { offer, replayingUs, whole: parentSystem } = useShare();
  return (
    <>
      {replayingUs !== null && (
        <Banner text={`Replaying the run up to ${formatMoment(replayingUs)} …`}>
          <Button
            size="small"
            onClick={() => {
              controller.stopOpening();
            }}
          >
            Stop
          </Button>
        </Banner>
      )}
      {parentSystem && (
        <Banner
          text={`This lab runs with the settings that ${parentSystem.part} has in “${parentSystem.title}”.`}
        >
          <Button size="small" onClick={() => void openMoment(parentSystem.moment, 'Your run')}>
            Back to {parentSystem.title}
          </Button>
        </Banner>
      )}
      {offer && !parentSystem && <RestoreBanner offer={offer} />}
    </>
  );
}

/** Describes the opened moment. A lab shows it among the notices, so that the diagram is as large as the sender's. */
export function OpenedMomentBanner() {
  const arrival = useShare((state) => state.arrival);
  if (!arrival) return null;
  return (
    <Banner text={arrival.line} warning={arrival.warning}>
      <Button
        size="small"
        look="primary"
        onClick={() => {
          controller.play();
        }}
      >
        <Play size={13} aria-hidden="true" /> Play from here
      </Button>
      <DismissButton
        onClick={() => {
          useShare.setState({ arrival: null });
        }}
      />
    </Banner>
  );
}

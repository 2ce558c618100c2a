/** The live lab preview on the front page: a running diagram, a button that injects a fault, and then the narration. */
import { ArrowRight, Pause, Play } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Link } from 'wouter';
import { labEntries } from '../../../labs/index';
import type { Narration } from '../../../protocol/messages';
import type { Opening } from '../../../scenario/lab/types';
import { Button, IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { BreakButton } from '../../features/narration/break-button';
import { followNarration, useHeldNarration } from '../../features/narration/held-narration';
import { LoadError } from '../../state/loading/load-error';
import { ErrorPanel } from '../../state/loading/error-panel';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';
import { LiveRegion } from '../shell/live-region';
import { WIDE_SCREEN } from '../../state/sheet';
import { useMedia } from '../../../ui/use-media';
import { TOPOLOGY } from '../../state/view-choice';
import { ViewLayout } from '../../views/view-layout';
import styles from './gallery.module.css';
import { startPreview } from './play';
import { PreviewPlaceholder } from './placeholder';

export function Playing({ labId }: { labId: string }) {
  const [restartCount, setRestartCount] = useState(0);
  useEffect(() => startPreview(labId), [labId, restartCount]);
  useEffect(followNarration, []);
  const lab = useLab((state) => (state.opened && state.labId === labId ? state.lab : null));
  const missing = useLab((state) => state.missing);
  const failure = useLab((state) => state.failure);
  const narration = useHeldNarration(({ held }) => held?.narration);
  const [hasRun, setHasRun] = useState(false);
  if (lab && !hasRun) setHasRun(true);
  const entry = labEntries.find(({ id }) => id === labId);
  const again = (): void => {
    setRestartCount(restartCount + 1);
  };
  const errorPanel = missing ? (
    <LoadError {...missing} />
  ) : (
    failure !== null && <ErrorPanel says={failure} again={again} />
  );
  if (errorPanel) return <PreviewPlaceholder>{errorPanel}</PreviewPlaceholder>;
  if (!hasRun) return <PreviewPlaceholder />;
  return (
    <>
      <section className={styles.previewText} aria-label="What happens">
        {lab && narration && <PreviewNarration narration={narration} labId={labId} again={again} />}
        {lab && !narration && (
          <>
            <p>{lab.invitation ? `${lab.invitation.is} ${lab.invitation.try}` : entry?.summary}</p>
            <div className={classes(styles.buttons, styles.break)}>
              <BreakButton isFirst />
            </div>
          </>
        )}
        <LiveRegion />
      </section>
      <div className={styles.diagram}>
        {/* Only to look at: the wheel and the finger scroll the page, and a click opens the lab. */}
        <Link href={`/${labId}`} className={styles.canvas} tabIndex={-1} aria-hidden="true">
          <div inert>{lab && <PreviewDiagram opening={lab.opening} />}</div>
        </Link>
        <Caption title={entry?.title} isOpen={lab !== null} />
      </div>
    </>
  );
}

/**
 * The larger half of the lab's overview. A view needs a wide window; otherwise the topology is shown with all cards.
 */
function PreviewDiagram({ opening: { view, cards, beside } = {} }: { opening?: Opening }) {
  const isWide = useMedia(WIDE_SCREEN);
  const id = view && (view.share >= 0.5 || beside) ? view.id : null;
  const viewProps = {
    open: [id !== null && isWide ? id : TOPOLOGY],
    cards: id === null ? (cards ?? null) : null,
  };
  return <ViewLayout {...viewProps} opening={null} canvas={{ opens: undefined }} />;
}

function Caption({ title, isOpen }: { title?: string; isOpen: boolean }) {
  const isPaused = useLab(({ life }) => isOpen && life === 'paused');
  const state = isPaused ? 'paused' : 'running in your browser';
  return (
    <p className={styles.caption}>
      <b>{title}</b> · {isOpen ? state : 'loading'}
      <IconButton
        look="ghost"
        label={isPaused ? 'Play' : 'Pause'}
        icon={isPaused ? <Play size={14} /> : <Pause size={14} />}
        onClick={() => {
          controller.togglePlay();
        }}
      />
    </p>
  );
}

/** Takes the focus if it was lost, which happens when the fault button disappears. */
function takeFocus(link: HTMLAnchorElement | null): void {
  if (document.activeElement === document.body) link?.focus({ preventScroll: true });
}

function PreviewNarration({
  narration,
  labId,
  again,
}: {
  narration: Narration;
  labId: string;
  again: () => void;
}) {
  return (
    <>
      <p className={styles.narration}>
        {narration.parts.map(({ text, link }, i) =>
          link ? (
            <b key={i} className={classes('asked' in link && narration.tone === 'bad' && styles.bad)}>
              {text}
            </b>
          ) : (
            text
          ),
        )}
      </p>
      <div className={styles.buttons}>
        <Link href={`/${labId}`} ref={takeFocus}>
          Open this lab <ArrowRight size={18} aria-hidden="true" />
        </Link>
        <Button look="ghost" onClick={again}>
          Start over
        </Button>
      </div>
    </>
  );
}

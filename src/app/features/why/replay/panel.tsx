/**
 * The panel of a *Why?* replay: the question, the captions, and the request over time. It replaces the narration and
 * the chart.
 */
import { ArrowRight, Check, List, Pause, Play, Shuffle, StepBack, StepForward, X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Replay } from '../../../../protocol/messages';
import { Button, IconButton } from '../../../../ui/button';
import { classes } from '../../../../ui/classes';
import { formatMoment, formatSince } from '../../../../ui/format';
import { listenToKeys } from './keys';
import {
  replayAnother,
  leaveReplay,
  goToCaption,
  setPlaying,
  showDetails,
  usePlayer,
} from '../../../state/why/player';
import styles from '../../../diagram/replay/replay.module.css';
import { Rows } from './rows';
import { CaptionText } from '../../../diagram/replay/caption-text';

export function Panel({ replay }: { replay: Replay }) {
  const { captions, question, request } = replay;
  const index = usePlayer((state) => state.index);
  const isOnDiagram = usePlayer((state) => state.isOnDiagram);
  const originUs = usePlayer(({ origin }) => origin?.position.us ?? 0);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(listenToKeys, []);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
  }, []);
  const next = captions.at(index + 1);
  const isFailed = request?.fate === 'failed';
  return (
    <section
      className={classes(styles.panel, !isOnDiagram && styles.withList)}
      aria-label="Replay"
      ref={markParent}
    >
      <header className={styles.question}>
        <h2 ref={heading} tabIndex={-1}>
          {question}
        </h2>
        <p>{request ? 'One request, played again from its start.' : 'No single request shows it.'}</p>
      </header>
      <ol className={isOnDiagram ? 'visually-hidden' : styles.list} aria-label="Captions" aria-live="polite">
        {captions.slice(0, index + 1).map(({ says }, i) => (
          <li key={`${i} ${says}`} className={styles.caption} aria-current={i === index ? 'step' : undefined}>
            <CaptionText says={says} index={i} />
          </li>
        ))}
      </ol>
      <div className={styles.buttons}>
        <Button look={next ? 'plain' : 'primary'} onClick={() => void leaveReplay()}>
          <X size={16} aria-hidden="true" /> Back to {formatSince(originUs)}
        </Button>
        <Button
          look={next ? 'primary' : 'plain'}
          onClick={() => {
            if (next) goToCaption(index + 1);
            else setPlaying(true);
          }}
        >
          {next ? 'Next' : 'Once more'} {next && <ArrowRight size={16} aria-hidden="true" />}
        </Button>
      </div>
      <Clock count={captions.length} />
      <Rows replay={replay} />
      <div className={styles.others}>
        {request && (
          <Button look="ghost" onClick={() => void replayAnother(false)}>
            <Shuffle size={15} aria-hidden="true" />{' '}
            {isFailed
              ? 'Another request that failed'
              : request.fate === 'answered'
                ? 'One failed or slow request'
                : 'Another affected request'}
          </Button>
        )}
        <Button look="ghost" onClick={() => void replayAnother(true)}>
          <Check size={15} aria-hidden="true" /> One that succeeded
        </Button>
        <Button look="ghost" onClick={() => void showDetails()}>
          <List size={15} aria-hidden="true" /> Details
        </Button>
      </div>
    </section>
  );
}

function Clock({ count }: { count: number }) {
  const { atUs, index, isPlaying } = usePlayer();
  return (
    <div className={styles.clock}>
      <span>{formatMoment(atUs)}</span>
      <IconButton
        label={isPlaying ? 'Pause the replay' : 'Play the replay'}
        shortcut="K"
        look="primary"
        icon={isPlaying ? <Pause size={16} /> : <Play size={16} />}
        onClick={() => {
          setPlaying(!isPlaying);
        }}
      />
      <IconButton
        label="Previous caption"
        shortcut="←"
        look="ghost"
        refusal={index === 0 ? 'This is the first one.' : null}
        icon={<StepBack size={16} />}
        onClick={() => {
          goToCaption(index - 1);
        }}
      />
      <IconButton
        label="Next caption"
        shortcut="→"
        look="ghost"
        refusal={index === count - 1 ? 'This is the last one.' : null}
        icon={<StepForward size={16} />}
        onClick={() => {
          goToCaption(index + 1);
        }}
      />
    </div>
  );
}

/** Flags the parent so that CSS hides the panel's siblings. A `:has()` rule would be checked on every DOM change. */
function markParent(panel: HTMLElement): () => void {
  const parent = panel.parentElement;
  parent?.toggleAttribute('data-replays', true);
  return () => parent?.removeAttribute('data-replays');
}

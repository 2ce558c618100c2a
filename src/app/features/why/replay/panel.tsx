/**
 * The panel of a *Why?* replay: the question, the captions, and the request over time. It replaces the narration and
 * the chart.
 */
import { ArrowRight, Check, List, Shuffle, X } from 'lucide-react';
import { useEffect } from 'react';
import type { Replay } from '../../../../protocol/messages';
import { announceOnMount } from '../../../../ui/announce';
import { Button } from '../../../../ui/button';
import { classes } from '../../../../ui/classes';
import { formatSince } from '../../../../drawing/text/format';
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
import { Clock } from './clock';
import { FollowPanel } from './follow-panel';
import followStyles from './follow.module.css';
import { Rows } from './rows';
import { CaptionText } from '../../../diagram/replay/caption-text';

export function Panel({ replay }: { replay: Replay }) {
  const { captions, question, request } = replay;
  const index = usePlayer((state) => state.index);
  const isOnDiagram = usePlayer((state) => state.isOnDiagram);
  const originUs = usePlayer(({ origin }) => origin?.position.us ?? 0);
  useEffect(listenToKeys, []);
  if (replay.result)
    return (
      <section className={followStyles.panel} aria-label="Followed request" ref={whileFollowing}>
        <FollowPanel replay={replay} result={replay.result} />
      </section>
    );
  const next = captions.at(index + 1);
  const isFailed = request?.fate === 'failed';
  return (
    <section
      className={classes(styles.panel, !isOnDiagram && styles.withList)}
      aria-label="Replay"
      ref={whileReplaying}
    >
      <header className={styles.question}>
        <h2 tabIndex={-1}>{question}</h2>
        <p>{request ? 'One request, played again from its start.' : 'No single request shows it.'}</p>
      </header>
      <ol
        className={isOnDiagram ? 'visually-hidden' : styles.list}
        aria-label="Captions"
        aria-live="polite"
        ref={announceOnMount}
      >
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
      <Clock count={captions.length} className={styles.clock} />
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

/** Flags the parent so that CSS hides the panel's siblings. A `:has()` rule would be checked on every DOM change. */
function replaceSiblings(flag: string): (panel: HTMLElement) => () => void {
  return (panel) => {
    const parent = panel.parentElement;
    parent?.toggleAttribute(flag, true);
    panel.querySelector('h2')?.focus({ preventScroll: true });
    return () => parent?.removeAttribute(flag);
  };
}

const whileReplaying = replaceSiblings('data-replays');
const whileFollowing = replaceSiblings('data-follows');

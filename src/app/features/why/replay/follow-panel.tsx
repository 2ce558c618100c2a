/** The content of the panel while a request is followed: the sentence of the current hop, all hops, and the result. */
import { Code, Play, Power, X } from 'lucide-react';
import { useEffect, useRef, type ReactNode } from 'react';
import type { Replay, RequestResult } from '../../../../protocol/messages';
import { announceOnMount } from '../../../../ui/announce';
import { Button } from '../../../../ui/button';
import { formatSince } from '../../../../drawing/text/format';
import { CaptionText } from '../../../diagram/replay/caption-text';
import { controller } from '../../../state/run/controller';
import { useLab } from '../../../state/run/store';
import { toggleTool } from '../../../state/sheet';
import {
  goToCaption,
  leaveReplay,
  setPlaying,
  showsCriticalPath,
  usePlayer,
} from '../../../state/why/player';
import { withKeyNames } from '../../../../drawing/text/key-names';
import { isRegularLab } from '../../share/title';
import { Clock } from './clock';
import styles from './follow.module.css';
import { LatencyBar } from './latency-bar';

interface FollowProps {
  replay: Replay;
  result: RequestResult;
}

export function FollowPanel({ replay, result }: FollowProps): ReactNode {
  const { captions, question } = replay;
  const index = usePlayer((state) => state.index);
  const origin = usePlayer((state) => state.origin);
  const keys = useLab(({ lab }) => lab?.names?.keys);
  const { says = '', holder } = captions[index] ?? {};
  const hasPath = usePlayer((state) => showsCriticalPath(result, state));
  const hasEnded = index >= result.caption;
  return (
    <>
      <p className={styles.sentence} aria-live="polite" ref={announceOnMount}>
        <CaptionText says={withKeyNames(says, keys)} index={index} />
      </p>
      <div className={styles.actions}>
        <HopActions holder={holder} />
        <Button look={hasEnded ? 'primary' : 'plain'} onClick={() => void leaveReplay(!origin?.returns)}>
          {origin?.returns ? <X size={15} aria-hidden="true" /> : <Play size={15} aria-hidden="true" />}
          {origin?.returns ? `Back to ${formatSince(origin.position.us)}` : 'Resume the run'}
        </Button>
      </div>
      {hasPath && <LatencyBar parts={result.parts} />}
      <div className={styles.transport}>
        <Clock count={captions.length} className={styles.clock} />
        <h2 tabIndex={-1}>{question}</h2>
        <Hops replay={replay} result={result} />
      </div>
    </>
  );
}

function HopActions({ holder }: { holder: string | undefined }): ReactNode {
  const isDown = useLab(({ summaries }) => summaries[holder ?? '']?.life === 'down');
  const hasCode = useLab(isRegularLab);
  const crash = (target: string): void => {
    setPlaying(false);
    void controller.act({ action: 'crash', target, args: [] });
  };
  const toggleCode = (): void => {
    // The Code panel explains the last event, which must be that of this hop.
    goToCaption(usePlayer.getState().index);
    toggleTool('code');
  };
  return (
    <>
      {holder !== undefined && !isDown && (
        <Button onClick={crash.bind(null, holder)}>
          <Power size={15} aria-hidden="true" /> Crash {holder}
        </Button>
      )}
      {hasCode && (
        <Button onClick={toggleCode}>
          <Code size={15} aria-hidden="true" /> Code
        </Button>
      )}
    </>
  );
}

/** The coming hops of the user's own request show only their number, since an action can change them. */
function Hops({ replay: { captions }, result }: FollowProps): ReactNode {
  const index = usePlayer((state) => state.index);
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const item = list.current?.children[index] as HTMLElement | undefined;
    if (item)
      list.current?.scrollTo({ left: item.offsetLeft + 2 * item.offsetWidth - list.current.clientWidth });
  }, [index]);
  const labelAt = (i: number): string => {
    if (i <= index || !result.isOwn) return captions[i]?.label ?? '';
    return ['result', 'afterwards'][i - result.caption] ?? '';
  };
  return (
    <ol ref={list} className={styles.hops} aria-label="Hops">
      {captions.map((_, i) => (
        <li key={i}>
          <button
            type="button"
            aria-current={i === index ? 'step' : undefined}
            onClick={goToCaption.bind(null, i)}
          >
            <b>{i + 1}</b> {labelAt(i)}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** Goes to the next event that runs a line or calls any function, and remembers how the latest search ended. */
import { useEffect, useState } from 'react';
import type { CodePlace, CodeTarget } from '../../../protocol/messages';
import type { ShownFunction } from '../../../scenario/lab/shown-code';
import { controller } from '../../state/run/controller';
import { stepToEvent } from '../../state/run/steps';
import { useLab } from '../../state/run/store';
import { probeOfLine } from './lines';
import { describeMiss, describeSearch } from './words';

export interface FoundLine extends CodePlace {
  line: number;
  event: number;
}

/** While the run plays, a miss is told for this long. */
const MISS_MS = 5_000;

export function useLineSearch() {
  const [found, setFound] = useState<FoundLine | null>(null);
  const [report, setReport] = useState<{ text: string; isOver: boolean } | null>(null);
  useEffect(() => {
    if (!report?.isOver) return;
    const forget = (): void => {
      setReport(null);
    };
    const timer = controller.playing ? setTimeout(forget, MISS_MS) : undefined;
    const unsubscribe = useLab.subscribe(({ life, position, log }, before) => {
      const hasMoved = life !== 'running' && position.us !== before.position.us;
      if (life !== before.life || hasMoved || log !== before.log) forget();
    });
    return () => {
      clearTimeout(timer);
      unsubscribe();
    };
  }, [report]);
  const search = async (target: CodeTarget, line: number | null): Promise<void> => {
    if (report?.isOver === false) return;
    const { opened, step } = useLab.getState();
    setReport({ text: describeSearch(line), isOver: false });
    const answer = await controller.request('codeNext', { ...target, after: step?.event });
    if (!answer || useLab.getState().opened !== opened) setReport(null);
    else if (!answer.next) setReport({ text: describeMiss(line, answer.searchedUs), isOver: true });
    else {
      setFound('key' in target && line !== null ? { ...target, line, event: answer.next.events } : null);
      await stepToEvent(answer.next.us, answer.next.events);
      setReport(null);
    }
  };
  return {
    found,
    report,
    goToLine: (shown: ShownFunction, line: number): void => {
      void search({ key: shown.key, probe: probeOfLine(shown, line) }, line);
    },
    goToNextCall: (keys: readonly string[]): void => {
      void search({ keys }, null);
    },
  };
}

import type { Input } from '../../kernel/input';
import type { Model } from '../../kernel/model';
import type { ParamValue } from '../../kernel/params';
import { onNodes } from '../../scenario/targets';
import { addInput, freshInputId, type InputLog } from './log';

/** The action of a user. */
export interface Act {
  action: string;
  target: string;
  args: readonly ParamValue[];
  lastsUs?: number;
}

/** The log with an action as an input just after the playhead. */
export function logWithAct(
  { model, log, playheadUs }: { model: Model; log: InputLog; playheadUs: number },
  { action, target, args, lastsUs }: Act,
): { input: Input; log: InputLog; forked: boolean } {
  const atUs = playheadUs + 1;
  const untilUs = lastsUs === undefined ? null : atUs + lastsUs;
  const input: Input = { id: freshInputId(log), atUs, untilUs, action, target, args, muted: false };
  return { input, ...addInput(log, input, playheadUs, onNodes(model, [input])) };
}

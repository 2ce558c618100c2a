/** Builds the shell command that reproduces the run on screen. */
import type { RunSummary } from '../../../protocol/messages';
import { recordingName } from '../../../scenario/formats/links/write-moment';
import { quoted } from '../../../scenario/text/words';

/** The command that starts the simulator. The installed package has its own command. */
const COMMAND = import.meta.env.MODE === 'package' ? 'npx --no-install faultline' : 'node src/tools/sim.mjs';

/** The command for a run with its own scenario, after it has been saved as a recording. */
export function recordingCommand({ lab, untilUs }: Pick<RunSummary, 'lab' | 'untilUs'>): string {
  return `${COMMAND} run ${recordingName({ lab, us: untilUs })}`;
}

/** The command that repeats exactly this run. */
export function commandLine({ lab, seed, untilUs, knobs, inputs }: RunSummary): string {
  const args = [COMMAND, 'run', lab, `--seed ${seed}`, `--until ${untilUs}us`];
  for (const [knob, value] of Object.entries(knobs)) args.push(`--set ${quoted(`${knob}=${String(value)}`)}`);
  for (const input of inputs) args.push(`--input ${quoted(input)}`);
  return args.join(' ');
}

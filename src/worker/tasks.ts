/**
 * Runs computations that a view needs and that belong to no simulation run (see `nodes/tasks.ts`). The page requests
 * them one short step at a time, so that the user can cancel.
 */
import type { Plain } from '../kernel/plain';
import type { RequestMessage, RunId, SentFile } from '../protocol/messages';
import type { StepMeans } from '../kernel/tasks';
import { TASKS } from '../nodes/tasks';
import type { HostOptions } from './host-options';

type TaskMessage = RequestMessage & { type: 'task' };
type Step = (ask: Plain, means: StepMeans) => Plain;

/** While the browser reads a file, the worker sends a heartbeat at this interval. */
const SIGN_EVERY_MS = 1_000;

export class Tasks {
  private readonly options: Pick<HostOptions, 'clockMs' | 'post'>;
  private readonly begun = new Map<RunId, Readonly<Record<string, Step>>>();

  constructor(options: Pick<HostOptions, 'clockMs' | 'post'>) {
    this.options = options;
  }

  /** @throws Error when there is no such task, or it rejects the step */
  answer({ run, name, step, ask, file, budgetMs }: TaskMessage): Plain | Promise<Plain> {
    const { clockMs, post } = this.options;
    const task = this.begun.get(run) ?? (TASKS.get(name)?.() as Readonly<Record<string, Step>> | undefined);
    if (task === undefined || !Object.hasOwn(task, step)) throw new Error(`There is no ${name} to ${step}.`);
    this.begun.set(run, task);
    // A long step sends heartbeats, so that the page does not assume that the worker has died.
    const onWay = (): void => {
      post({ type: 'busy', run });
    };
    const does = (bytes: Uint8Array | null): Plain => {
      const untilMs = clockMs() + budgetMs;
      return task[step](ask, { file: bytes, onWay, mayGoOn: () => clockMs() < untilMs });
    };
    return file === null ? does(null) : bytesOf(file, onWay).then(does);
  }
}

/** @throws Error for a file that the browser cannot read, such as a folder or a deleted file */
async function bytesOf(file: SentFile, onWay: () => void): Promise<Uint8Array> {
  const signs = setInterval(onWay, SIGN_EVERY_MS);
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch {
    throw new Error(`${file.name} cannot be read.`);
  } finally {
    clearInterval(signs);
  }
}

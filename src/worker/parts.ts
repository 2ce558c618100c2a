/**
 * The worker's lazily loaded modules, and which of them each request needs. Loading on first use lets the page start
 * faster. `RequestQueue` keeps requests in order while they wait for code.
 */
import type { JobAsk, JobKind, RequestMessage } from '../protocol/messages';
import { invariantsOf } from '../scenario/outcome';
import { loadParts, together } from '../scenario/parts';
import type { Opener } from './jobs';
import { loading } from './loading';

/** A module that is loaded when it is first needed. */
class Part<T> {
  private readonly fetch: () => Promise<T>;
  private loaded: T | null = null;

  constructor(fetch: () => Promise<T>) {
    this.fetch = fetch;
  }

  /** Loads the module. Returns null when it is already loaded. After a failure it can be called again. */
  load(): Promise<void> | null {
    return this.loaded === null ? this.take() : null;
  }

  private async take(): Promise<void> {
    this.loaded = await this.fetch();
  }

  /** The code that has been loaded for a request. */
  get code(): T {
    if (this.loaded === null) throw new Error('A request was handled before its part was loaded.');
    return this.loaded;
  }
}

export const PARTS = {
  inspecting: new Part(() => import('../run/cards/inspecting')),
  details: new Part(() => import('./details')),
  lookingBack: new Part(() => import('./looking-back')),
  operations: new Part(() => import('./operations')),
  searches: new Part(() => import('./searches')),
  breaking: new Part(() => import('./breaking')),
  sweeps: new Part(() => import('./sweeps')),
  tasks: new Part(() => import('./tasks')),
  longTasks: new Part(() => import('./long-tasks')),
  view: new Part(() => import('../run/metrics/view')),
  facts: new Part(() => import('../run/grading/facts')),
  judging: new Part(() => import('./judging')),
  verdicts: new Part(() => import('./verdicts')),
  lacks: new Part(() => import('../run/narration/warnings')),
  failing: new Part(() => import('../run/why/without-fault/index')),
  readFile: new Part(() => import('./reading')),
  typedAct: new Part(() => import('../run/steering/typed-act')),
  stills: new Part(() => import('./stills')),
  steps: new Part(() => import('./steps')),
  lesson: new Part(() => import('./lesson')),
  telling: new Part(() => import('./narrator')),
};

/** Each of these modules exports a function with the name of the job. */
export const JOB_PARTS: { [K in JobKind]: Part<Record<K, Opener<K>>> } = {
  search: PARTS.searches,
  shrink: PARTS.searches,
  sweep: PARTS.sweeps,
  report: PARTS.breaking,
  // Not in `MODULES`, which a presentation preloads, because no lab needs it.
  check: new Part(() => import('./checks')),
  admit: PARTS.verdicts,
  trySeed: PARTS.verdicts,
  rights: PARTS.judging,
  tryGoal: PARTS.judging,
  questions: PARTS.judging,
};

/** Loads all code that a request needs, at the same time. Returns null when it is already loaded. */
export function loadFor(message: RequestMessage, say: (loading: boolean) => void): Promise<unknown> | null {
  const load = startLoading(message);
  return load && loading(load, say);
}

function startLoading(message: RequestMessage): Promise<unknown> | null {
  switch (message.type) {
    case 'open':
      return loadParts(message.spec.scenario, message.spec.invariants);
    case 'job':
      return together(JOB_PARTS[message.kind].load(), loadScenario(message));
    case 'ghost':
      return together(loadCode(message), 'spec' in message ? loadParts(message.spec.scenario, []) : null);
    default:
      return loadCode(message);
  }
}

function loadScenario({ kind, plan, job }: JobAsk): Promise<unknown> | null {
  // The scenario of an exercise is known only to the job's own module, which loads its kinds.
  if (kind === 'check') return null;
  if (kind === 'search' || kind === 'shrink') return loadParts(plan.scenario, invariantsOf(plan.outcome));
  if (kind === 'admit' || kind === 'trySeed') return loadParts(plan.scenario, []);
  const { scenario, invariants } = 'guide' in plan ? plan.lab : plan;
  // A changed system can use node kinds that the original does not.
  const changed = kind === 'report' && job?.does === 'trial' && job.changed;
  return together(loadParts(scenario, invariants), changed ? loadParts(changed, []) : null);
}

/** For a request that brings no scenario. */
function loadCode(message: RequestMessage): Promise<unknown> | null {
  switch (message.type) {
    case 'task':
      return PARTS.tasks.load();
    case 'step':
      return message.grain === 'meaningful' && !message.back ? PARTS.longTasks.load() : null;
    case 'protocolStep':
    case 'narrateStep':
    case 'meddle':
      return PARTS.steps.load();
    case 'runTo':
    case 'switchBranch':
    case 'editLog':
    case 'setLog':
    case 'diverge':
    case 'divergeFrom':
      return PARTS.longTasks.load();
    case 'prepare':
      return Promise.all(Object.values(PARTS).flatMap((part) => part.load() ?? []));
    case 'lessonStep':
    case 'ghost':
      return together(PARTS.lesson.load(), PARTS.longTasks.load(), PARTS.telling.load());
    case 'lacks':
    case 'failing':
    case 'readFile':
    case 'typedAct':
      return PARTS[message.type].load();
    case 'still':
      return PARTS.stills.load();
    case 'details':
      return PARTS.details.load();
    case 'inspect':
      return PARTS.inspecting.load();
    case 'operations':
      return PARTS.operations.load();
    case 'message':
    case 'trace':
    case 'why':
    case 'replay':
    case 'journeys':
    case 'spaceTime':
    case 'shiviz':
      return PARTS.lookingBack.load();
    case 'holds':
      // A guide loads all that it needs at its first stop, so that it can continue offline.
      return together(PARTS.facts.load(), PARTS.longTasks.load(), PARTS.telling.load(), PARTS.steps.load());
    case 'summary':
    case 'judge':
      return PARTS.view.load();
    default:
      return null;
  }
}

/**
 * Requests are handled in the order of their arrival. A request that waits for its code also delays the later ones.
 */
export class Line {
  private last: Promise<unknown> | null = null;

  /** The promise that a request must await before it is handled; null when it can be handled at once. */
  turn(needed: Promise<unknown> | null): Promise<unknown> | null {
    if (needed === null && this.last === null) return null;
    const turn = Promise.allSettled([needed, this.last]).then(() => needed);
    const over = turn.catch(() => undefined);
    this.last = over;
    void over.then(() => {
      if (this.last === over) this.last = null;
    });
    return turn;
  }
}

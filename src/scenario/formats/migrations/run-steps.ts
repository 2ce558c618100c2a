/**
 * The steps that take a stored run from each older engine revision to the next. A run keeps the values with which it
 * ran. `stored-runs.ts` applies them to each format.
 */
import { parseParamTarget } from '../../../kernel/shared/input';
import type { ParamValues } from '../../../kernel/shared/params';
import type { Scenario, ScenarioNode } from '../../system/types';
import { convertUnitsOfRun, formerDefaultDelay, type RunSettings } from './backoff-unit';
import { DEFAULTS_OF_ENGINE_3 } from './former-defaults';
import { isRetired } from './retired-switches';

export interface StoredRun extends RunSettings {
  lab: string;
  /** In the latest version of its format. Null for a run of a lab, which names a released revision. */
  scenario: Scenario | null;
  hash: string | null;
}

/** By lab and node or group: the backoffs of released labs that are not the default, in version 2 of scenarios. */
export const BACKOFFS_OF_LABS: ReadonlyMap<string, Readonly<ParamValues>> = new Map(
  Object.entries<Readonly<ParamValues>>({
    'outages/slack-2021 provision': { retryBackoff: 'immediate', retryBaseMs: 100 },
    'outages/slack-2021 web': { retryBackoff: 'immediate', retryBaseMs: 100 },
    'outages/slack-2022 booting': { retryBaseMs: 1000 },
    'retries updaters': { baseMs: 10, capMs: 2000 },
    'service-mesh control': { retryBaseMs: 20 },
    'sync-vs-async worker': { retryBackoff: 'fixed', retryBaseMs: 200 },
  }),
);

function nodeCalled({ nodes }: Scenario, name: string): ScenarioNode | undefined {
  return nodes.find(({ id, group }) => id === name || group === name);
}

/** Drops the retired switches from the settings and inputs of a run. */
export function dropRetiredSettings(run: StoredRun): StoredRun {
  const isKept = (target: string): boolean => {
    const { node = '', param = '' } = parseParamTarget(target) ?? {};
    // The router of this lab has a parameter with the name of a retired switch.
    const kindInLab = run.lab === 'consistent-hashing' && node === 'router' ? 'hash-router' : undefined;
    return !isRetired(run.scenario ? nodeCalled(run.scenario, node)?.kind : kindInLab, param);
  };
  return {
    ...run,
    knobs: Object.fromEntries(Object.entries(run.knobs).filter(([target]) => isKept(target))),
    inputs: run.inputs.filter(({ action, target }) => action !== 'set' || isKept(target)),
  };
}

function stateFormerDefaults(node: ScenarioNode): ScenarioNode {
  const { kind, params = {} } = node;
  const former = { ...DEFAULTS_OF_ENGINE_3.get(kind), ...formerDefaultDelay(kind, params) };
  const missing = Object.entries(former).filter(([param]) => !(param in params));
  return missing.length === 0 ? node : { ...node, params: { ...params, ...Object.fromEntries(missing) } };
}

export const RUN_STEPS: Readonly<Record<number, (run: StoredRun) => StoredRun>> = {
  // Its hash covered the wording of log messages. Only the time and the number of events can be compared.
  2: (run) => ({ ...run, hash: null }),
  3: (run) => {
    const scenario = run.scenario && { ...run.scenario, nodes: run.scenario.nodes.map(stateFormerDefaults) };
    const paramsOf = (name: string): Readonly<ParamValues> =>
      (scenario ? nodeCalled(scenario, name)?.params : BACKOFFS_OF_LABS.get(`${run.lab} ${name}`)) ?? {};
    const { knobs, inputs } = convertUnitsOfRun(dropRetiredSettings(run), paramsOf);
    return { ...run, scenario, knobs, inputs };
  },
};

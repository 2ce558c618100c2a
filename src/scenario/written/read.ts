/**
 * Reads a hand-written scenario file, which may use shorthands. Returns a complete, runnable scenario, or all errors.
 */
import type { Checked } from '../../patterns/reading/checked';
import { buildModel, ScenarioProblem } from '../model/build';
import type { Catalogue } from '../model/catalogue';
import { NOWHERE, outlawProblem, withPlace } from '../formats/checking';
import { withoutRetiredSwitches } from '../formats/migrations/scenario-steps';
import {
  checkScenario,
  describeTooManyNodes,
  LIMITS,
  migrateScenario,
  REPEATED_LINKS,
} from '../formats/scenarios/schema';
import { emptyScenario, type Scenario } from '../system/types';
import { fieldsIn, itemsIn, soundFields, writtenScenario } from './form';
import { formMistakes } from './form-mistakes';
import { linksOf, withAllLinks } from './links';
import { entryOf, memberMistakes } from './members';
import { mistakesText, type Mistake } from './mistakes';
import { kindMeant, nodeMistakes } from './node-mistakes';
import { placedNodes } from './places';

const TOO_MANY_LINKS: Mistake = { says: REPEATED_LINKS, path: ['links'] };

/** The kinds that must be loaded before a scenario is read. */
export function kindsIn(catalogue: Catalogue, content: unknown): { kind: string }[] {
  return itemsIn(fieldsIn(content).nodes)
    .slice(0, LIMITS.nodes)
    .map((node, index) => ({ kind: kindMeant(catalogue, entryOf(node, index).written.kind) }));
}

/** @param title for a scenario that has none */
export function readScenario(
  catalogue: Catalogue,
  stored: unknown,
  whereabouts = NOWHERE,
  title?: string,
): Checked<Scenario> {
  const refuse = (all: readonly Mistake[]): Checked<never> => ({
    ok: false,
    problem: mistakesText(all, whereabouts),
  });
  const whole = mistakeOfWhole(stored);
  if (whole) return refuse([whole]);
  const current = migrateScenario(stored);
  if (!current.ok) return { ok: false, problem: withPlace(current.problem, whereabouts(['version'])) };
  const migrated = fieldsIn(current.value);
  const fields = migrated.version === undefined ? withoutRetiredSwitches(migrated) : migrated;
  const entries = itemsIn(fields.nodes).map(entryOf);
  const nodes = entries.flatMap(({ members }) => members);
  const linked = linksOf(itemsIn(fields.links), nodes);
  if (!linked) return refuse([TOO_MANY_LINKS]);
  const ofNodes = entries.flatMap((entry, index) =>
    nodeMistakes(catalogue, entry, nodes).map((one) => ({ ...one, path: ['nodes', index, ...one.path] })),
  );
  const mistakes = [
    formMistakes(catalogue, fields),
    memberMistakes(entries),
    ofNodes,
    linked.mistakes,
  ].flat();
  if (mistakes.length > 0) return refuse(mistakes);
  const outlaw = outlawProblem(stored, 'scenario', whereabouts);
  if (outlaw !== null) return { ok: false, problem: outlaw };
  const { defaultDelays = true, ...given } = soundFields(writtenScenario, {
    ...fields,
    $schema: undefined,
  });
  const listed = {
    ...emptyScenario(title),
    ...given,
    nodes: placedNodes(catalogue, entries),
    links: linked.links,
  };
  try {
    const scenario = withAllLinks(catalogue, listed, defaultDelays);
    buildModel(catalogue, scenario);
    return checkScenario(scenario);
  } catch (error) {
    if (!(error instanceof ScenarioProblem)) throw error;
    return refuse([{ says: error.message, path: error.path[0] === 'programs' ? error.path : ['nodes'] }]);
  }
}

/** A mistake beside which no other is looked for. */
function mistakeOfWhole(content: unknown): Mistake | null {
  if (typeof content !== 'object' || content === null || Array.isArray(content))
    return { says: 'The scenario must be an object, such as { "nodes": [ … ] }.', path: [] };
  const { nodes, links } = fieldsIn(content);
  const total = itemsIn(nodes).reduce((sum: number, node) => {
    const { count } = fieldsIn(node);
    return sum + (typeof count === 'number' && count > 1 ? Math.floor(count) : 1);
  }, 0);
  if (total <= LIMITS.nodes) return itemsIn(links).length > LIMITS.links ? TOO_MANY_LINKS : null;
  return { says: describeTooManyNodes(total), path: ['nodes'] };
}

/** Opens a released revision of a lab, with the values that it had. Only runs of an earlier revision need this file. */
import { markAsReleased, revisionName } from '../../labs/index';
import { released, type ReleasedLab } from '../../labs/released';
import { migrateScenario } from '../../scenario/formats/scenarios/schema';
import { migrateRevision } from '../../scenario/formats/migrations/stored-runs';
import type { Lab } from '../../scenario/lab/types';
import type { Scenario } from '../../scenario/system/types';

/** The files of release 1 name no engine revision. */
const ENGINE_OF_RELEASE_1 = 3;

/** @returns null when no such revision has been released */
export async function loadReleased(id: string, today: Lab, revision: string): Promise<ReleasedLab | null> {
  const path = `./${id}/released/${revisionName(revision)}.json`;
  return Object.hasOwn(released, path) ? asReleased(id, today, revision, await released[path]()) : null;
}

/** A stored revision in the terms of today, with today's title and positions of cards. */
export function asReleased(id: string, today: Lab, revision: string, stored: ReleasedLab): ReleasedLab {
  const current = migrateScenario(stored.scenario);
  if (!current.ok) throw new Error(current.problem);
  const { engine = ENGINE_OF_RELEASE_1, invariants } = stored;
  const origin = { lab: id, engine, scenario: current.value as Scenario };
  const { scenario, variants } = migrateRevision(origin, stored.variants);
  const places = new Map(today.scenario.nodes.map((node) => [node.id, node.at]));
  const { title, pace } = today.scenario;
  const nodes = scenario.nodes.map((node) => ({ ...node, at: places.get(node.id) ?? node.at }));
  return { scenario: markAsReleased({ ...scenario, title, pace, nodes }, revision), invariants, variants };
}

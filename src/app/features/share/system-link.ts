/** Builds and reads links that contain the scenario of a user-built system: `#/build/s/1.<packed>.e`. */
import type { Checked } from '../../../patterns/reading/checked';
import { END } from '../../../scenario/formats/links/moment-link';
import { pack } from '../../../scenario/formats/pack';
import { checkScenario } from '../../../scenario/formats/scenarios/schema';
import { shortenScenario } from '../../../scenario/formats/scenarios/shorten';
import { OWN_LAB, type Scenario } from '../../../scenario/system/types';
import { unpackCode } from './read-link';

export const SYSTEM_PATH = `/${OWN_LAB}/s/`;
/** With the id of a system that this browser has stored. */
export const SAVED_SYSTEM_PATH = `/${OWN_LAB}/saved/`;

export async function systemLink(scenario: Scenario, page: string): Promise<string> {
  const packed = await pack(JSON.stringify(shortenScenario(scenario)));
  return `${page.replace(/#.*$/s, '')}#${SYSTEM_PATH}${scenario.version}.${packed}${END}`;
}

export async function readSystemLink(path: string): Promise<Checked<Scenario>> {
  const { content } = await unpackCode(path.slice(SYSTEM_PATH.length));
  const checked = content.ok ? checkScenario(content.value) : content;
  return checked.ok ? checked : { ok: false, problem: `The link was not opened: ${checked.problem}` };
}

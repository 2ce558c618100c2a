/** Checks the systems of a backup against the node kinds, as if each were a scenario file. */
import { shortenScenario } from '../../../scenario/formats/scenarios/shorten';
import type { Scenario } from '../../../scenario/system/types';
import { fieldsOf } from '../../state/storage/storage';
import { parseStoredScenario } from '../../state/storage/systems';
import { withFileReader } from '../open-system/file-reader';
import { entryKindOf } from './entries';
import type { Backup } from './file';

const FIELDS: Partial<Record<string, string>> = { system: 'scenario', challenge: 'design' };
const NAME = 'system';

function listSystems({ stored }: Backup): [key: string, Scenario][] {
  return Object.entries(stored).flatMap(([key, entry]): [string, Scenario][] => {
    const field = FIELDS[entryKindOf(key)?.category ?? ''];
    const scenario = field === undefined ? null : parseStoredScenario(fieldsOf(entry)[field]);
    return scenario && scenario.nodes.length > 0 ? [[key, scenario]] : [];
  });
}

/** One bad system must not lock away the other work of a backup. @returns the rest, and a text for each that is left out */
export async function leaveOutInvalidSystems(backup: Backup): Promise<{ rest: Backup; notes: string[] }> {
  const systems = listSystems(backup);
  if (systems.length === 0) return { rest: backup, notes: [] };
  const notes = new Map<string, string>();
  await withFileReader(async (readFile) => {
    for (const [key, scenario] of systems) {
      const read = await readFile(NAME, new TextEncoder().encode(JSON.stringify(shortenScenario(scenario))));
      if (read.ok) continue;
      // Lines and columns would be those of the text above, and not those of the backup.
      const problem = read.problem
        .replace(`${NAME} was not opened: `, '')
        .replace(/ \(line \d+, column \d+\)/g, '');
      notes.set(key, `“${scenario.title}” (entry ${key}) was not restored: ${problem}`);
    }
  });
  const stored = Object.fromEntries(Object.entries(backup.stored).filter(([key]) => !notes.has(key)));
  return { rest: { ...backup, stored }, notes: [...notes.values()] };
}

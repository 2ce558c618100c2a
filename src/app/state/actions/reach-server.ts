/** Lets a client reach a server that a partition has cut off from all clients. */
import { parseSides, type Input } from '../../../kernel/shared/input';
import type { ActionRequest } from '../../../protocol/messages';
import { activeFaults } from '../run/active-faults';
import { controller } from '../run/controller';
import { notify, useLab } from '../run/store';
import { actTogether } from '../run/act-together';

/** The sides of a partition or of the server's isolation, that of the server first. Null for any other fault. */
function sidesOf(
  { action, target }: Input,
  server: string,
  all: readonly string[],
): (readonly string[])[] | null {
  if (action === 'isolate' && target === server) return [[server], all.filter((id) => id !== server)];
  const sides = action === 'partition' ? parseSides(target) : null;
  if (!sides?.flat().includes(server)) return null;
  return sides[0].includes(server) ? [...sides] : sides.toReversed();
}

/** Replaces each fault that separates the two by a partition with the client on the server's side. */
export async function bringClientTo(server: string, client: string): Promise<void> {
  controller.pause();
  const state = useLab.getState();
  // Healing the isolation of a crashed server would restart it.
  if (state.summaries[server]?.life !== 'up') return;
  const all = Object.values(state.summaries).flatMap(({ id, life }) => (life === 'absent' ? [] : id));
  const acts = activeFaults(state).flatMap(({ input }): ActionRequest[] => {
    const [near = [], far = []] = sidesOf(input, server, all) ?? [];
    const rest = far.filter((id) => id !== client);
    if (rest.length === far.length || rest.length === 0) return [];
    return [
      { action: 'heal', target: input.target, args: [] },
      { action: 'partition', target: `${[...near, client].join(',')} | ${rest.join(',')}`, args: [] },
    ];
  });
  if (acts.length === 0) return;
  await actTogether(`Move ${client} to the side of ${server}`, acts);
  notify(`No client could reach ${server}, so ${client} is now on its side of the partition.`);
}

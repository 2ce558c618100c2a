/** Invariants about what devices show. Each message is judged once, when a device takes it. */
import { changedNodes, defineInvariant, diskOf } from '../../../../kernel/index';
import type { AnyInvariant, BlamedEvent } from '../../../../kernel/index';
import type { LineView } from '../../../../patterns/chat/index';
import type { Device } from '../../chat-devices/state';
import { CHAT_DEVICES } from '../../kinds';

/** What is wrong, after the name of the device, and the earlier message that takes part. */
type Finding = { says: string; earlier: LineView | undefined };

/** @param room all devices of the room, with this one */
type Judge = (taken: LineView, device: Device, room: readonly Device[]) => Finding | null;

type Memo = { judged: Map<string, number[]>; broken: string; blamed: BlamedEvent[] };

function judgeAll(memo: Memo, judged: number[], devices: readonly Device[], judge: Judge): void {
  devices.forEach((device, place) => {
    const { name, room, timeline } = device;
    if (timeline.taken === judged[place]) return;
    const others = devices.filter((one) => one.room === room);
    for (const taken of timeline.shown) {
      const found = taken.nth > judged[place] && memo.broken === '' && judge(taken, device, others);
      if (!found) continue;
      memo.broken = `In room ${room}, ${name} ${found.says}.`;
      memo.blamed = found.earlier ? [{ atUs: found.earlier.atUs }] : [];
    }
    judged[place] = timeline.taken;
  });
}

export function screenInvariant(
  words: { id: string; title: string; explain: string },
  judge: Judge,
): AnyInvariant {
  return defineInvariant<Memo>({
    ...words,
    on: ['state'],
    init: () => ({ judged: new Map(), blamed: [] }),
    check: (memo, world, only) => {
      for (const node of changedNodes(world, only)) {
        const devices = diskOf(node, CHAT_DEVICES);
        if (!devices) continue;
        const judged = memo.judged.get(node.id) ?? devices.map(() => 0);
        memo.judged.set(node.id, judged);
        judgeAll(memo, judged, devices, judge);
      }
    },
    holds: ({ judged }) => {
      const count = [...judged.values()].flat().reduce((sum, one) => sum + one, 0);
      return `It holds for all messages that devices have shown: ${count}.`;
    },
    blames: ({ blamed }) => blamed,
  });
}

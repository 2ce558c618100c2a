import { describe, expect, it } from 'vitest';
import { LINK_FRAME_STRIDE } from '../../protocol/messages';
import { labelOf, linkStateOf } from './link-state';
import { makeScene } from './scene';
import { linkCurve } from '../testing/link-curve';

const box = (x: number) => ({ x, y: 0, width: 100, height: 100 });
const members = ['w1', 'w2', 'w3'];
const links = members.flatMap((id) => [
  { from: 'queue', to: id },
  { from: id, to: 'queue' },
]);
const ways = links.map(() => [linkCurve(box(0), box(300))]);
const { bundles } = makeScene(links, ways, new Map(members.map((id) => [id, 'workers'])));
const rates = Float64Array.of(10, 10, 13, 0, 20, 20, 23, 0, 0, 0, 5, 5);

function stateWith(cut: readonly number[]) {
  const frame = { links: new Float64Array(links.length * LINK_FRAME_STRIDE) };
  for (const link of cut) frame.links[link * LINK_FRAME_STRIDE + 3] = 1;
  return linkStateOf(bundles[0], frame, rates);
}

describe('the line to a group', () => {
  it('is one line that carries the messages of all members', () => {
    expect(bundles).toHaveLength(1);
    expect(labelOf(stateWith([]), true)).toBe('35 msg/s');
    expect(labelOf(stateWith([]), false)).toBe('');
  });

  it('tells its control messages only while it has no others', () => {
    expect(labelOf({ ...stateWith([]), rate: 7, payloadRate: 0 }, true)).toBe('7 control msg/s');
    expect(labelOf({ ...stateWith([]), rate: 7, payloadRate: 0.3 }, true)).toBe('');
  });

  it('counts its cut links, and is cut itself only when all are', () => {
    expect(stateWith([2, 3])).toMatchObject({
      cutThere: false,
      cutBack: false,
      partlyCut: '1 of 3 links cut',
    });
    expect(stateWith([0, 2, 4])).toMatchObject({ cutThere: true, cutBack: false, partlyCut: '' });
  });
});

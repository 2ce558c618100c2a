import { describe, expect, it } from 'vitest';
import { barAt, layoutStage, overlap } from './stage';

const named = (count: number): string[] => Array.from({ length: count }, (_, i) => `s${String(i + 1)}`);
const CLIENTS = ['c1', 'c2'];

describe('the stage of a ring', () => {
  it.each([
    [1216, 460],
    [1152, 336],
    [600, 400],
    [343, 380],
  ])('keeps servers off clients and notes at %i × %i', (width, height) => {
    for (const count of [3, 5, 9]) {
      const { boxes, notesX } = layoutStage(named(count), CLIENTS, width, height);
      const [c1, c2, ...servers] = boxes.values();
      expect(servers).toHaveLength(count);
      expect(overlap(c1, c2)).toBe(false);
      for (const box of servers) {
        expect(overlap(box, c1) || overlap(box, c2)).toBe(false);
        expect(box.x + box.width).toBeLessThanOrEqual(notesX ?? width);
        expect(box.y + box.height).toBeLessThanOrEqual(height);
      }
    }
  });

  it('has a place for the action bar at every node on a laptop, and none on a phone', () => {
    const stage = layoutStage(named(5), CLIENTS, 1216, 460);
    for (const id of stage.boxes.keys()) expect(barAt(stage, id), id).not.toBeNull();
    expect(barAt(layoutStage(named(5), CLIENTS, 343, 380), 's1')).toBeNull();
  });
});

import { expect, it } from 'vitest';
import { nextLife, type Life, type LifeEvent } from './life';

const LIVES: readonly Life[] = ['loading', 'paused', 'running', 'seeking', 'failed'];

it.each<[LifeEvent, ...Life[]]>([
  [{ type: 'open' }, 'loading', 'loading', 'loading', 'loading', 'loading'],
  [{ type: 'opened', playing: true }, 'running', 'paused', 'running', 'seeking', 'failed'],
  [{ type: 'opened', playing: false }, 'paused', 'paused', 'running', 'seeking', 'failed'],
  [{ type: 'play' }, 'loading', 'running', 'running', 'running', 'failed'],
  [{ type: 'pause' }, 'loading', 'paused', 'paused', 'seeking', 'failed'],
  [{ type: 'seek' }, 'loading', 'seeking', 'seeking', 'seeking', 'failed'],
  [{ type: 'sought' }, 'loading', 'paused', 'running', 'paused', 'failed'],
  [{ type: 'fail' }, 'failed', 'failed', 'failed', 'failed', 'failed'],
])('%j leads from each life to its next', (event, ...next) => {
  expect(LIVES.map((life) => nextLife(life, event))).toEqual(next);
});

import { expect, it } from 'vitest';
import { nextPlaybackState, type PlaybackState, type PlaybackEvent } from './playback';

const LIVES: readonly PlaybackState[] = ['loading', 'paused', 'running', 'seeking', 'failed'];

it.each<[PlaybackEvent, ...PlaybackState[]]>([
  [{ type: 'open' }, 'loading', 'loading', 'loading', 'loading', 'loading'],
  [{ type: 'opened', playing: true }, 'running', 'paused', 'running', 'seeking', 'failed'],
  [{ type: 'opened', playing: false }, 'paused', 'paused', 'running', 'seeking', 'failed'],
  [{ type: 'play' }, 'loading', 'running', 'running', 'running', 'failed'],
  [{ type: 'pause' }, 'loading', 'paused', 'paused', 'seeking', 'failed'],
  [{ type: 'seek' }, 'loading', 'seeking', 'seeking', 'seeking', 'failed'],
  [{ type: 'sought' }, 'loading', 'paused', 'running', 'paused', 'failed'],
  [{ type: 'fail' }, 'failed', 'failed', 'failed', 'failed', 'failed'],
])('%j leads from each life to its next', (event, ...next) => {
  expect(LIVES.map((life) => nextPlaybackState(life, event))).toEqual(next);
});

/** The playback state machine of the run on screen. */

export type PlaybackState = 'loading' | 'paused' | 'running' | 'seeking' | 'failed';

export type PlaybackEvent =
  | { type: 'open' }
  | { type: 'opened'; playing: boolean }
  | { type: 'play' }
  | { type: 'pause' }
  | { type: 'seek' }
  | { type: 'sought' }
  | { type: 'fail' };

/**
 * The next state for each event. An event that is missing in a state has no effect there. After a jump the run is
 * always paused.
 */
const TRANSITIONS: Readonly<Record<PlaybackState, Partial<Record<PlaybackEvent['type'], PlaybackState>>>> = {
  loading: { opened: 'paused' },
  paused: { play: 'running', seek: 'seeking' },
  running: { pause: 'paused', seek: 'seeking' },
  seeking: { play: 'running', sought: 'paused' },
  failed: {},
};

/** The state after an event. */
export function nextPlaybackState(state: PlaybackState, event: PlaybackEvent): PlaybackState {
  if (event.type === 'open') return 'loading';
  if (event.type === 'fail') return 'failed';
  const next = TRANSITIONS[state][event.type] ?? state;
  return event.type === 'opened' && event.playing && next !== state ? 'running' : next;
}

/** Holds the current state, and reports it after each event. */
export class PlaybackMachine {
  value: PlaybackState = 'loading';
  private jumps = 0;
  private readonly onChange: (state: PlaybackState) => void;

  constructor(onChange: (state: PlaybackState) => void) {
    this.onChange = onChange;
  }

  watchForJump(): () => boolean {
    const { jumps } = this;
    return () => this.jumps > jumps;
  }

  send(event: PlaybackEvent): void {
    if (event.type === 'seek') this.jumps++;
    this.value = nextPlaybackState(this.value, event);
    this.onChange(this.value);
  }
}

/** The playback state machine of the run on screen. */

export type Life = 'loading' | 'paused' | 'running' | 'seeking' | 'failed';

export type LifeEvent =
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
const NEXT: Readonly<Record<Life, Partial<Record<LifeEvent['type'], Life>>>> = {
  loading: { opened: 'paused' },
  paused: { play: 'running', seek: 'seeking' },
  running: { pause: 'paused', seek: 'seeking' },
  seeking: { play: 'running', sought: 'paused' },
  failed: {},
};

/** The state after an event. */
export function nextLife(life: Life, event: LifeEvent): Life {
  if (event.type === 'open') return 'loading';
  if (event.type === 'fail') return 'failed';
  const next = NEXT[life][event.type] ?? life;
  return event.type === 'opened' && event.playing && next !== life ? 'running' : next;
}

/** Holds the current state, and reports it after each event. */
export class RunLife {
  value: Life = 'loading';
  private readonly tell: (life: Life) => void;

  constructor(tell: (life: Life) => void) {
    this.tell = tell;
  }

  send(event: LifeEvent): void {
    this.value = nextLife(this.value, event);
    this.tell(this.value);
  }
}

/** What the narration and *Why?* say about each action. `@` stands for its target; in a spike, for ` from` and its clients. */
import type { ActionName, FaultName, Input, LinkFault } from '../../kernel/shared/input';
import { formatDuration } from '../../kernel/shared/time';
import { capitalize } from '../../scenario/text/wording';
import { numberWord } from './quantities';

/** A function gets the action's argument. */
export type Template = string | ((value: number) => string);

/** `did` follows "you", and `noun` "since". `set` and `do` take their words from the node's kind, and all link faults end alike. */
type Sentences = Record<Exclude<ActionName, 'set' | 'do'>, { did: Template; began: Template }> &
  Record<FaultName, { active: Template; noun: Template }> &
  Record<Exclude<FaultName, LinkFault>, { ended: Template }>;

export function templateText(template: Template, { args }: Input): string {
  return typeof template === 'string' ? template : template(Number(args[0]));
}

function messageShare(share: number): string {
  if (share >= 1) return 'all messages';
  return Number.isInteger(1 / share)
    ? `one in ${numberWord(1 / share)} messages`
    : `${Number((100 * share).toPrecision(4))} % of its messages`;
}

const CLOCK = {
  noun: 'the clock change',
  active: 'the clock of @ is still wrong',
  ended: 'The clock of @ is right again',
};

export const SENTENCES: Sentences = {
  crash: {
    did: 'crashed @',
    began: '@ crashed',
    noun: 'the crash',
    active: '@ is still down',
    ended: '@ restarted',
  },
  kill: {
    did: 'killed @',
    began: '@ was killed',
    noun: 'the kill',
    active: '@ is still down',
    ended: '@ restarted',
  },
  restart: { did: 'restarted @', began: '@ restarted' },
  pause: {
    did: 'paused @',
    began: '@ paused',
    noun: 'the pause',
    active: '@ is still paused',
    ended: '@ resumed',
  },
  resume: { did: 'resumed @', began: '@ resumed' },
  slow: {
    did: (factor) => (factor < 1 ? 'sped @ up' : 'slowed @ down'),
    began: (factor) => `@ became ${factor < 1 ? 'faster' : `${numberWord(factor)} times slower`}`,
    noun: (factor) => `the ${factor < 1 ? 'speed-up' : 'slowdown'}`,
    active: '@ is still slow',
    ended: '@ is back to normal speed',
  },
  skew: {
    did: 'moved the clock of @',
    began: (us) => `The clock of @ is ${formatDuration(Math.abs(us))} ${us < 0 ? 'behind' : 'ahead'}`,
    ...CLOCK,
  },
  drift: {
    did: 'changed the clock of @',
    began: (rate) => `The clock of @ runs at ${rate} times its speed`,
    ...CLOCK,
  },
  memory: {
    did: 'limited the memory of @',
    began: 'The memory of @ was limited',
    noun: 'the memory limit',
    active: 'the memory of @ is still limited',
    ended: '@ got its memory back',
  },
  isolate: {
    did: 'isolated @',
    began: '@ was isolated',
    noun: 'the isolation',
    active: '@ is still isolated',
    ended: '@ is reachable again',
  },
  cut: { did: 'cut @', began: 'The link @ was cut', noun: 'the cut', active: 'the link @ is still cut' },
  latency: {
    did: 'slowed @',
    began: (us) => `Messages @ take ${formatDuration(us)} longer`,
    noun: 'the delay',
    active: 'the link @ still has extra latency',
  },
  loss: {
    did: 'made @ lose messages',
    began: (share) => (share >= 1 ? 'All messages @ are lost' : `The link @ loses ${messageShare(share)}`),
    noun: 'the message loss',
    active: 'the link @ still loses messages',
  },
  duplicate: {
    did: 'made @ duplicate messages',
    began: (share) => `The link @ duplicates ${messageShare(share)}`,
    noun: 'the duplication',
    active: 'the link @ still duplicates messages',
  },
  reorder: {
    did: 'made @ reorder messages',
    began: (share) => `The link @ reorders ${messageShare(share)}`,
    noun: 'the reordering',
    active: 'the link @ still reorders messages',
  },
  restore: { did: 'restored @', began: 'The link @ was restored' },
  partition: {
    did: 'partitioned the network',
    began: 'The network was partitioned',
    noun: 'the partition',
    active: 'the network is still partitioned',
    ended: 'The partition healed',
  },
  heal: { did: 'healed faults', began: 'Faults were healed' },
  spike: {
    did: (factor) => (factor < 1 ? 'lowered the traffic' : `sent ${numberWord(factor)} times the traffic`),
    began: (factor) =>
      factor === 0
        ? 'No more requests@'
        : `${factor < 1 ? 'Less' : `${capitalize(numberWord(factor))} times the`} traffic@`,
    noun: (factor) => (factor > 1 ? 'the spike' : 'the drop in traffic'),
    active: (factor) => `the ${factor > 1 ? 'spike' : 'drop'} in traffic@ goes on`,
    ended: (factor) => `The ${factor > 1 ? 'spike' : 'drop'} in traffic@ has ended`,
  },
  join: { did: 'added @', began: '@ joined' },
  leave: { did: 'removed @', began: '@ left' },
  add: { did: 'added @', began: '@ was added' },
  remove: { did: 'removed @', began: '@ was marked for removal' },
  drop: { did: 'dropped @', began: '@ was dropped' },
  delay: { did: 'delayed @', began: '@ was delayed' },
  deliver: { did: 'delivered @ early', began: '@ was delivered at once' },
  copy: { did: 'duplicated @', began: '@ was duplicated' },
  traffic: { did: 'turned the traffic @', began: 'Traffic was turned @' },
};

/** Guesses from its words which part a box is, and which boxes are one part. */
import { PALETTE } from '../palette';
import type { Arrow, Box } from './flowchart';

/** The word that stands last in a text decides, as in "order queue worker". At the same place, the earlier row does. */
const WORDS = Object.entries({
  'api-gateway': 'api gateway|api gw|kong',
  partner:
    'payment gateway|(external|third party|provider|stripe|paypal|bank|twilio|sendgrid)( api| service)?',
  balancer: '(load ?)?balancer|[aen]?lb|nginx|haproxy|traefik|envoy|ingress|proxy|gateway',
  cdn: 'cdn|cloud ?front|cloudflare|varnish|edge cache',
  limiter: '(rate ?)?limiter',
  cache: '(cache|redis|memcached|valkey)( server| db| store)?',
  'key-value': '(key value|kv)( store)?|dynamo( ?db)?|cassandra|etcd',
  'object-store': '(object|blob|file) stor(e|age)|s3|bucket|minio|blob',
  search: '(elastic|open) ?search|solr|search index',
  shard: 'shard|sharded( db| database)?',
  database:
    '(db|database|sql)( server)?|postgres(ql)?|pg|mysql|maria ?db|mongo( ?db)?|sqlite|rds|(data ?)?store|storage|replica|primary',
  queue: 'queue|sqs|(rabbit|active)?mq',
  topic: 'topic|kafka|sns|pub ?sub|broker|bus|nats',
  autoscaler: 'auto ?scaler',
  job: 'cron( job)?|scheduler',
  worker: 'worker|consumer',
  clients: '(client|mobile|ios|android)( app)?|user|browser|customer|visitor|internet',
  service:
    '(micro)?service|svc|api|app|application|(web)?server|back ?end|front ?end|web|lambda|pod|instance',
}).map(([part, words]) => ({ part, pattern: new RegExp(`\\b(?:${words})s?\\d*\\b`, 'g') }));

const STORES = 'cache key-value object-store search shard database queue topic'.split(' ');
const COUNT = /(?:×|\bx) ?(\d+)\b|\b(\d+) ?(?:×|x\b|instances|servers|replicas)/i;
/** The ending that tells equal boxes apart. */
const NUMBER = /[ #_-]{0,3}(?:\d{1,3}|(?<=[ _-])[A-Z])$/;
/** How the steps of a process begin and end. */
const STEP =
  /^(?:start|end|stop|done|is|has|check|send|get|validate|save|return|show|enter|click|create|update|delete|call|wait)\b|\?$/i;

function partIn(text: string, among?: readonly string[]): string | undefined {
  const plain = text
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[_/-]/g, ' ')
    .toLowerCase();
  const found = WORDS.filter(({ part }) => among?.includes(part) ?? true).flatMap(({ part, pattern }) =>
    [...plain.matchAll(pattern)].map((word) => ({ part, end: word.index + word[0].length })),
  );
  return found.sort((a, b) => b.end - a.end).at(0)?.part;
}

/** The id of a part of the palette; undefined when no word tells it. */
function partOfBox({ id, lines, isCylinder }: Box): string | undefined {
  const titled = PALETTE.find(
    ({ title, family }) => family && lines.at(1)?.replace(COUNT, '').trim() === title,
  );
  if (titled) return titled.id;
  if (STEP.test(lines[0]) && !isCylinder) return undefined;
  const texts = [...lines.flatMap((line) => line.split('(')), id];
  const part = texts.map((text) => partIn(text, isCylinder ? STORES : undefined)).find(Boolean);
  return part ?? (isCylinder ? 'database' : undefined);
}

export interface Guess {
  boxes: Box[];
  label: string;
  part: string | undefined;
  count: number | undefined;
}

/** "Web 1" and "Web 2" behind the same balancer are one part with a count, and so are a database and its replicas. */
export function guessParts(boxes: readonly Box[], arrows: readonly Arrow[]): Guess[] {
  const guesses = boxes.map((box): Guess => {
    const count = COUNT.exec(box.lines.join(' '))?.slice(1).join('');
    const part = partOfBox(box);
    // Users are called by nobody: a box "Users" that a gateway calls is their service.
    const isCalled = arrows.some(
      ({ from, to }) => to === box.id && !arrows.some((back) => back.from === to && back.to === from),
    );
    const isService = part === 'clients' && isCalled && /^(user|customer)s$/i.test(box.lines[0]);
    return {
      boxes: [box],
      label: box.lines[0].replace(COUNT, '').trim(),
      part: isService ? 'service' : part,
      count: count ? Number(count) : undefined,
    };
  });
  const callers = new Map(
    boxes.map(({ id }) => [id, arrows.filter(({ to }) => to === id).map(({ from }) => from)]),
  );
  const callersOf = ({ boxes: [{ id }] }: Guess): string[] => callers.get(id) ?? [];
  const stemOf = ({ label }: Guess): string => label.replace(NUMBER, '');
  const isBalanced = (one: Guess): boolean =>
    guesses.some(({ part, boxes: [{ id }] }) => part === 'balancer' && callersOf(one).includes(id));
  const isTwin = (a: Guess, b: Guess): boolean =>
    a.part === b.part &&
    stemOf(a) === stemOf(b) &&
    callersOf(a).join() === callersOf(b).join() &&
    (a.part === 'shard' || a.part === 'worker' || isBalanced(a));
  const isCopy = (a: Guess, b: Guess): boolean =>
    b.part === 'database' &&
    ['database', 'replica'].includes(a.part ?? '') &&
    callersOf(b).includes(a.boxes[0].id);
  return guesses.reduce<Guess[]>((parts, guess) => {
    const first = parts.find((one) => isTwin(one, guess) || isCopy(one, guess));
    if (!first) return [...parts, guess];
    if (isCopy(first, guess)) first.part = 'replica';
    first.label = stemOf(first);
    first.count = (first.count ?? 1) + (guess.count ?? 1);
    first.boxes.push(...guess.boxes);
    return parts;
  }, []);
}

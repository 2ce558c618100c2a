import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readKeyList } from './key-list';

/** The cell of a column in a row, which reads the object with this number. */
type Cell = (row: number, object: number) => string | number;

const ROWS = 240;
/** The even rows read 20 hot objects and the odd rows 120 others, so there are 140 keys. */
const objectOf = (row: number): number => ((row % 2 === 0 ? (row / 2) % 20 : 20 + (row - 1) / 2) * 37) % 140;

const time: Cell = (row) => 1000 + Math.floor(row / 3);
const unixTime: Cell = (row) => 1_700_000_000 + Math.floor(row / 3);
/** Keys that only rise, each read twice. */
const rising: Cell = (row) => 5000 + Math.floor(row / 2);
const counter: Cell = (row) => row;
const oneOf =
  (...values: (string | number)[]): Cell =>
  (row) =>
    values[((row * row) % 31) % values.length];
const block: Cell = (_, object) => 70_000 + 8 * object;
const hash: Cell = (_, object) => (object - 70) * 123_456_789;
const name: Cell = (_, object) => `nz:u:${object}`;
const path: Cell = (_, object) => `/img/${object}.png`;
const size: Cell = (_, object) => 100 + 13 * (object % 90);
const client: Cell = (row) => (row * 7) % 23;
const seconds: Cell = (row) => `0.${1001 + ((row * 89) % 200)}`;
/** 200 values, of which 40 occur twice. */
const micros: Cell = (row) => 1000 + ((row * 89) % 200);
const requestId: Cell = (row) => `r-${(row * 89) % ROWS}`;
const [zero, op, sectors] = [oneOf(0), oneOf('GET', 'SET'), oneOf(512, 1024, 1536)];
const ttl = oneOf(0, 60, 3600);

function textOf(header: string | null, cells: readonly Cell[], separator = ','): string {
  const rows = Array.from({ length: ROWS }, (_, row) => cells.map((cell) => cell(row, objectOf(row))));
  return [...(header ? [header.split(',')] : []), ...rows].map((row) => row.join(separator)).join('\n');
}

/** The place of the keys, and that of the alternative if there is one. */
function guessOf(text: string, column?: number): (number | null)[] {
  const { keys = null, alternative } = readKeyList(text, column).columns ?? {};
  return alternative === undefined ? [keys] : [keys, alternative];
}

describe('made-up rows in the layout of a public trace', () => {
  // The last item is the alternative that is named when the titles are missing.
  it.each<[string, string, Cell[], number, number?]>([
    ['CloudPhysics', 'version,time,op,size,lbn', [oneOf(1), time, oneOf('2a', '28'), sectors, block], 4],
    [
      'libCacheSim',
      'time,object,size,next_access_vtime',
      [time, hash, size, (row) => (row % 2 ? -1 : row + 40)],
      1,
      2,
    ],
    [
      'Twitter',
      'timestamp,anonymized key,key size,value size,client id,operation,TTL',
      [time, name, oneOf(7), size, client, op, ttl],
      1,
    ],
    [
      'MSR Cambridge',
      'Timestamp,Hostname,DiskNumber,Type,Offset,Size,ResponseTime',
      [time, oneOf('hm'), zero, oneOf('Read', 'Write'), block, sectors, micros],
      4,
    ],
    [
      'Meta kvcache',
      'key,op,size,op_count,key_size',
      [block, oneOf('GET', 'GET_LEASE'), size, oneOf(1, 2), oneOf(40, 78)],
      0,
      2,
    ],
    [
      'Wikipedia CDN',
      'relative_unix,hashed_path_query,image_type,response_size,time_firstbyte',
      [time, hash, oneOf('jpeg', 'png'), size, seconds],
      1,
      3,
    ],
    [
      'Tencent Photo',
      'timestamp,photo_id,image_format,size_category,return_size,terminal_type',
      [time, name, oneOf(0, 5), oneOf('l', 'a', 'o', 'm'), size, oneOf('PHONE', 'PC')],
      1,
    ],
    [
      'Alibaba',
      'device_id,opcode,offset,length,timestamp',
      [oneOf(0, 1, 2), oneOf('R', 'W'), block, sectors, counter],
      2,
    ],
    ['UMass', 'ASU,LBA,Size,Opcode,Timestamp', [client, block, sectors, oneOf('r', 'w'), time], 1],
    ['ARC', 'start,span,ignored,number', [block, client, zero, counter], 0],
    ['LRB', 'time,id,size', [time, block, size], 1],
    [
      'IBM Docker',
      'id,http.request.method,http.request.uri,http.response.written',
      [requestId, op, path, micros],
      2,
    ],
  ])('%s', (_, header, cells, keys, alternative) => {
    for (const separator of [',', '\t']) {
      const [titled, bare] = [textOf(header, cells, separator), textOf(null, cells, separator)];
      expect(guessOf(titled)).toEqual([keys]);
      expect(guessOf(bare)).toEqual(alternative === undefined ? [keys] : [keys, alternative]);
      for (const text of [titled, bare]) expect(readKeyList(text).names).toHaveLength(140);
    }
  });

  it('an access log, though the sizes of its responses have more values', () => {
    const request: Cell = (row, object) => `"GET ${path(row, object % 20)} HTTP/1.1"`;
    const cells = [
      oneOf('10.0.0.1 - -'),
      oneOf('[10/Oct/2024:13:55:36 +0000]'),
      request,
      oneOf(200, 404),
      micros,
    ];
    expect(guessOf(textOf(null, cells, ' '))).toEqual([4]);
  });
});

describe('a trace of addresses is read by its address', () => {
  const hex: Cell = (_, object) => (0x4020a00 + 24 * object).toString(16).padStart(8, '0');
  const prefixed: Cell = (row, object) => `0x${hex(row, object)}`;

  it.each<[string, Cell[], number]>([
    ['of Caffeine', [oneOf('l', 's'), prefixed, client], 1],
    ['with penalties', [oneOf('l', 's'), prefixed, client, oneOf(1), oneOf(100, 200)], 1],
    ['with unknown operations', [oneOf('fetch', 'flush'), prefixed, client], 1],
    ['with numbered operations', [oneOf(0, 1, 2), hex], 1],
    ['with the operation last', [hex, oneOf('R', 'W')], 0],
    ['in decimal', [oneOf('l', 's'), block, oneOf(1, 2, 3)], 1],
  ])('%s', (_, cells, keys) => {
    for (const separator of [' ', '  ', ',', '\t']) {
      const text = textOf(null, cells, separator);
      expect(guessOf(text)).toEqual([keys]);
      expect(readKeyList(text).names).toHaveLength(140);
    }
  });

  it('though the addresses only rise', () => {
    expect(guessOf(textOf(null, [oneOf('l', 's'), (row) => prefixed(row, row >> 1), client], ' '))).toEqual([
      1,
    ]);
  });

  it('among the messages of Valgrind and of its program', () => {
    const rows = textOf(
      null,
      [oneOf('I ', ' L', ' S', ' M'), (row, object) => `${hex(row, object)},${1 + (row % 11)}`],
      ' ',
    );
    const { names, reads, problems } = readKeyList(`==7== Lackey\n${rows}\nhello world\n==7== Exit code: 0`);
    expect([names[0], names.length, reads.length]).toEqual(['04020a00', 140, ROWS]);
    expect(problems).toEqual([
      'Lines 1 and 243 are comments and were left out.',
      'Line 242 is without a key and was left out.',
    ]);
  });
});

it('takes no whole lines in silence, whatever their fields and separators are', async () => {
  const others = [oneOf('fetch', 'flush'), op, client, oneOf(1, 2, 3), oneOf('eu', 'us', 'asia')];
  const logs = fc.record({
    key: fc.constantFrom(block, hash, name, path),
    rest: fc.subarray(others, { minLength: 1, maxLength: 3 }),
    place: fc.nat(3),
    separator: fc.constantFrom(' ', '\t', ',', ', ', ';', '|'),
    isUneven: fc.boolean(),
  });
  const law = fc.property(logs, ({ key, rest, place, separator, isUneven }) => {
    const lines = textOf(null, rest.toSpliced(place, 0, key), separator).split('\n');
    const text = lines.map((line, row) => (isUneven && row % 3 === 0 ? `${line}${separator}x` : line));
    const { columns } = readKeyList(text.join('\n'));
    expect(columns).toBeDefined();
    if (columns?.keys === -1) expect(columns.alternative).toBeDefined();
  });
  await fc.assert(law, { seed: 1 });
});

describe('the keys are not', () => {
  it.each<[string, string | null, Cell[]]>([
    ['times that are out of order', null, [(row) => 1000 + row - 3 * (row % 2), block]],
    ['times that fall', null, [(row) => 1000 - Math.floor(row / 1.5), block]],
    ['dates with the day first', null, [(row) => `${1 + (row % 28)}.${1 + (row % 11)}.2024`, block]],
    ['durations with an exponent', null, [(row) => `1.${1000 + (row % 200)}E-03`, block]],
    ['durations with a fraction', null, [seconds, block]],
    ['durations with a unit', null, [(row, object) => `${micros(row, object)}ms`, block]],
    ['a status in words', 'a,b', [oneOf('ok', 'stale', 'error'), block]],
    ['clients, by their title', 'clientId,b', [(row, object) => `c${micros(row, object)}`, block]],
    ['referrers', 'referrer_url,b', [(row) => `/from/${row % 50}`, name]],
  ])('%s', (_, header, cells) => {
    expect(guessOf(textOf(header, cells))).toEqual([1]);
  });

  it('sizes that stand where a known layout has its keys', () => {
    expect(guessOf(textOf(null, [time, sectors, block]))).toEqual([2, 1]);
    expect(guessOf(textOf(null, [time, size, block]))).toEqual([2, 1]);
  });

  it('Unix times beside a counter', () => {
    expect(guessOf(textOf(null, [counter, unixTime, name]))).toEqual([2]);
  });

  it('whole lines that hardly repeat, unless the user says so', () => {
    expect(guessOf(textOf(null, [(row) => `ts=${row}`, name], ' '))).toEqual([null]);
  });

  it('whole lines with a time, though they repeat', () => {
    const cells: Cell[] = [(row) => Math.floor(row / 120), name];
    expect(guessOf(textOf(null, cells, ' '))).toEqual([1]);
  });
});

describe('another column is named', () => {
  it.each<[string, string | null, Cell[], number[]]>([
    ['when two have many values', null, [micros, name], [1, 0]],
    ['when it never repeats', null, [requestId, block], [1, 0]],
    [
      'when a few names stand beside many numbers',
      null,
      [oneOf('home', 'cart', 'pay', 'help'), micros],
      [1, 0],
    ],
    ['when the title id stands above a counter', 'id,sku', [counter, name], [1, 0]],
    ['when the title name stands above a few values', 'name,sku', [oneOf('ann', 'bob'), name], [1, 0]],
    ['when the title key stands above a few values', 'key,sku', [oneOf('a', 'b'), name], [0, 1]],
    ['when it has far more values than the one with a title', 'file_id,lbn', [client, block], [0, 1]],
    ['when it rises beside a clock', null, [unixTime, op, rising, micros], [3, 2]],
    ['when it rises beside a clock, in a known layout', null, [time, client, rising], [1, 2]],
    ['when it rises, and each value has its size', null, [rising, (row) => size(row, row >> 1)], [1, 0]],
    [
      'when it holds addresses, and each has its country',
      null,
      [(_, object) => `93.4.0.${object}`, (_, object) => `c${object % 11}`],
      [1, 0],
    ],
    ['when no column looks like keys', null, [counter, oneOf('2a', '28')], [1, 0]],
  ])('%s', (_, header, cells, guess) => {
    expect(guessOf(textOf(header, cells))).toEqual(guess);
  });

  it('until the user has chosen', () => {
    expect(guessOf(textOf(null, [micros, name]), 1)).toEqual([1]);
  });
});

describe('in a table with shuffled columns and meaningless titles', () => {
  const plain = [time, counter, op, oneOf('2a', '28'), oneOf(200, 304, 404), sectors, ttl, seconds, zero];
  const tables = (others: Cell[]) =>
    fc
      .tuple(fc.constantFrom(block, hash, name, path), fc.subarray(others, { minLength: 1 }))
      .chain(([key, rest]) =>
        fc
          .tuple(fc.shuffledSubarray([key, ...rest], { minLength: rest.length + 1 }), fc.boolean())
          .map(([cells, isTitled]) => ({
            text: textOf(isTitled ? cells.map((_, place) => `f${place}`).join() : null, cells),
            keys: cells.indexOf(key),
          })),
      );

  it('the keys are found beside times, counters and categories', async () => {
    const isFound = fc.property(tables(plain), ({ text, keys }) => guessOf(text)[0] === keys);
    await fc.assert(isFound, { seed: 1 });
  });

  it('no wrong column is taken in silence beside sizes, clients, durations and ids of requests', async () => {
    const isNotSilent = fc.property(tables([...plain, size, client, micros, requestId]), ({ text, keys }) => {
      const guess = guessOf(text);
      return guess[0] === keys || guess[0] === null || guess.length === 2;
    });
    await fc.assert(isNotSilent, { seed: 1 });
  });
});

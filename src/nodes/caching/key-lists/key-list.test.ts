import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EVERY_CELL } from './key-columns';
import { drawKeyList, MOST_READS, readKeyFile, readKeyList } from './key-list';

/** The reads of a text, as names of keys. */
function namesIn(text: string): string[] {
  const { names, reads } = readKeyList(text);
  return Array.from(reads, (key) => names[key]);
}

describe('a list of keys', () => {
  it('has one key a line, without the space around it, whatever ends the lines', () => {
    expect(namesIn('a\n b \r\na\nuser 7\n')).toEqual(['a', 'b', 'a', 'user 7']);
    expect(readKeyList('a\nb\na').names).toEqual(['a', 'b']);
  });

  it('of one line is split at spaces and commas', () => {
    expect(namesIn('7, 0,1 2\t0;7 ')).toEqual(['7', '0', '1', '2', '0', '7']);
  });

  it('names bad lines by their numbers and keeps the rest', () => {
    const text = ['a', '', 'b', 'x'.repeat(251), '\u0000\u0001', 'c', '', '', '', '', '', 'd'].join('\n');
    expect(namesIn(text)).toEqual(['a', 'b', 'c', 'd']);
    expect(readKeyList(text).problems).toEqual([
      'Lines 2, 7, 8, 9, 10 and 1 more are empty.',
      'Line 4 is longer than 250 characters.',
      'Line 5 is not text: it holds characters that cannot be shown.',
    ]);
  });

  it('with nothing in it has no reads', () => {
    for (const text of ['', '\n\n  \n', ' ']) expect(readKeyList(text).reads).toHaveLength(0);
  });

  it('is text and nothing else: markup, code and names of built-in things are keys', () => {
    const keys = ['<script>alert(1)</script>', '__proto__', 'constructor', '${1}', '=1+1'];
    expect(namesIn(keys.join('\n'))).toEqual(keys);
  });

  it('ends at a million keys, and says so', () => {
    const { reads, names, problems } = readKeyList('1\n2\n'.repeat(MOST_READS / 2 + 3));
    expect([reads.length, names.length]).toEqual([MOST_READS, 2]);
    expect(problems).toEqual(['Only the first 1,000,000 keys are compared: 6 more are left out.']);
  });
});

describe('a list as books print it', () => {
  it.each([
    '7, 0, 1,\n2, 0, 3',
    '7,0,1,\n2,0,3,',
    '7, 0,\n1, 2,\n0, 3.',
    '7, 0, 1, 2\n0, 3',
    '7 0 1 2\n\n0 3',
    '7; 0; 1; 2; 0;\n3',
    '7, 0, 1, 2, 0, and 3.',
    '7, 0, 1, 2, 0, 3, …',
    '7, 0, 1, 2, 0, 3...',
    '(7, 0, 1, 2, 0, 3)',
    '{7,0,1,\n 2,0,3};',
    '⟨7 0 1 2 0 3⟩',
    '<7, 0, 1, 2, 0, 3>',
    '[7 0 1 2 0 3]',
    '$7, 0, 1, 2, 0, 3, \\ldots$',
    '7 & 0 & 1 & 2 & 0 & 3 \\\\',
    '7 → 0 → 1 → 2 → 0 → 3',
    '7->0->1->2->0->3',
    '7-0-1-2-0-3',
    '| 7 | 0 | 1 | 2 | 0 | 3 |',
    '7，0，1，2、0、3',
    'Reference string: 7, 0, 1, 2, 0, 3',
    'Consider this reference string:\n7, 0, 1,\n2, 0, 3.',
    'Page references\n7 0 1 2 0 3',
    'ω = (7, 0, 1, 2, 0, 3)',
    'Time 1 2 3 4 5 6\nPage 7 0 1 2 0 3',
    '| t | 0 | 1 | 2 | 3 | 4 | 5 |\n|---|---|\n| page | 7 | 0 | 1 | 2 | 0 | 3 |',
    '1. 7\n2. 0\n3. 1\n4. 2\n5. 0\n6. 3',
  ])('%j is six reads', (text) => {
    expect(namesIn(text).join(' ')).toBe('7 0 1 2 0 3');
  });

  it('may have letters or names', () => {
    expect(namesIn('A B C D\nA B').join('')).toBe('ABCDAB');
    for (const text of ['home, cart, home,\npay, home', "['home', 'cart', 'home', 'pay', 'home']"])
      expect(namesIn(text)).toEqual(['home', 'cart', 'home', 'pay', 'home']);
  });

  it('says what it has left out, and how it has read the lines', () => {
    expect(readKeyList('Pages: 7, 0, 1,\n2').problems).toEqual([
      '“Pages:” is not a key and was left out.',
      'The lines were read as one list of keys.',
    ]);
    expect(readKeyList('701203').problems).toEqual([expect.stringContaining('only one read')]);
  });

  it.each(['7 0 1\n2 0 3', '7, 0, 1\n2, 0, 3'])('%j could be a table, so the user is asked', (text) => {
    expect(readKeyList(text)).toMatchObject({ names: [], columns: { keys: null } });
    expect(found(text, EVERY_CELL).slice(1).join(' ')).toBe('7 0 1 2 0 3');
  });
});

/** The column that was used for the keys, and the keys that were read from it. */
function found(text: string, column?: number): [column: string | null, ...keys: string[]] {
  const { names, reads, columns } = readKeyList(text, column);
  const place = columns?.keys ?? null;
  const title = place === null ? null : (columns?.all.at(place)?.title ?? null);
  return [place === -1 ? 'lines' : title, ...Array.from(reads, (key) => names[key])];
}

describe('the column with the keys is found', () => {
  it.each([
    [
      'a Twitter trace',
      '0,user:a1,7,120,3,get,0\n0,user:b2,7,90,4,get,0\n1,user:a1,7,120,5,set,300',
      'column 2',
    ],
    ['a Wikipedia trace', '90 user:a1 45 -\n91 user:b2 45 -\n92 user:a1 45 -', 'column 2'],
    [
      'an IBM trace',
      '7 REST.GET.OBJECT user:a1 9\n7 REST.PUT.OBJECT user:b2 4\n8 REST.GET.OBJECT user:a1 9',
      'column 3',
    ],
    ['a table', 'time,key,op\n1,user:a1,get\n2,user:b2,get\n3,user:a1,get', 'key'],
    ['a table in another order', 'OP;Key;Time\nget;user:a1;1\nget;user:b2;2\nget;user:a1;3', 'Key'],
    ['a table without names', 'user:a1;1\nuser:b2;2\nuser:a1;3', 'column 1'],
    ['tabs', '1\tuser:a1\n2\tuser:b2\n3\tuser:a1', 'column 2'],
    ['bars', '1 | user:a1 | x\n2 | user:b2 | x\n3 | user:a1 | x', 'column 2'],
    ['quotes', '"time","key"\n"1","user:a1"\n"2","user:b2"\n"3","user:a1"', 'key'],
    ['what Excel adds', 'sep=;\ntime;key;\n1;user:a1;\n2;user:b2;\n3;user:a1;\n;;', 'key'],
    ['quotes between tabs', '"1"\t"user:a1"\n"2"\t"user:b2"\n"3"\t"user:a1"', 'column 2'],
    ['an empty cell before the first tab', '\tuser:a1\n2\tuser:b2\n3\tuser:a1', 'column 2'],
    ['a total below', 'key;size\nuser:a1;10\nuser:b2;12\nuser:a1;10\nTotal;32', 'key'],
    ['dashes for units', 'time,key\n-,-\n1,user:a1\n2,user:b2\n3,user:a1', 'key'],
    ['a group of names above', 'Values,,\ntime,key,op\n1,user:a1,get\n2,user:b2,get\n3,user:a1,get', 'key'],
    ['a code block', '```csv\ntime,key\n1,user:a1\n2,user:b2\n3,user:a1\n```', 'key'],
    [
      'JSON with comments',
      '// trace\n[{"t":1,"key":"user:a1"}, /* x */ {"key":"user:b2"},\n{"key":"user:a1"},]',
      'key',
    ],
    [
      'an object a line, with commas',
      '{"t":1,"key":"user:a1"},\n{"t":2,"key":"user:b2"},\n{"t":3,"key":"user:a1",}',
      'key',
    ],
    ['titles above', 'Export of May\n\ntime,key\ns,\n1,user:a1\n2,user:b2\n3,user:a1', 'key'],
    ['cells over several lines', 'note,key\n"a\nb",user:a1\n"c, d",user:b2\n5" disk,user:a1', 'key'],
    [
      'redis MONITOR',
      'OK\n1.1 [0 10.0.0.1:5] "GET" "user:a1"\n1.2 [0 10.0.0.1:5] "SET" "user:b2" "x"\n1.3 [0 10.0.0.1:5] "PING"\n1.4 [0 10.0.0.1:5] "GET" "user:a1"',
      'key',
    ],
    ['numbered lines', '  98  user:a1\n  99  user:b2\n 100  user:a1', 'column 2'],
    [
      'objects in JSON',
      '[{"op":"get","key":"user:a1"},{"op":"get","key":"user:b2"},{"key":"user:a1"}]',
      'key',
    ],
    [
      'an object a line',
      '{"t":1,"http":{"url":"user:a1"}}\n{"t":2,"http":{"url":"user:b2"}}\n{"t":3,"http":{"url":"user:a1"}}',
      'http.url',
    ],
  ])('in %s', (_, text, column) => {
    expect(found(text)).toEqual([column, 'user:a1', 'user:b2', 'user:a1']);
    for (const end of ['\r\n', '\r']) expect(found(text.replaceAll('\n', end))).toEqual(found(text));
  });

  it('in the logs of web servers, where the address is the key', () => {
    const line = (path: string): string =>
      `10.0.0.1 - - [10/Oct/2024:13:55:36 +0000] "GET ${path} HTTP/1.1" 200 23 "-" "Mozilla/5.0 (X11; Linux x86_64)"`;
    expect(found(['/a', '/b?c=1', '/a'].map(line).join('\n'))).toEqual(['column 5', '/a', '/b?c=1', '/a']);
    const iis =
      '#Fields: date cs-method cs-uri-stem\n2024-10-10 GET /a\n2024-10-10 GET /b\n2024-10-10 GET /a';
    expect(found(iis)).toEqual(['cs-uri-stem', '/a', '/b', '/a']);
  });

  it('in traces of blocks, which are numbers like all else', () => {
    const spc = '0,10,4096,r,0.5\n1,20,512,w,0.6\n0,10,4096,r,0.7';
    const cambridge = '128,hm,1,Read,10,32,11\n129,hm,1,Write,20,24,62\n130,hm,1,Read,10,32,13';
    const arc = '10 4 0 1\n20 1 0 2\n10 4 0 3';
    const lrb = '1 10 120\n2 20 64\n3 10 120';
    expect([spc, cambridge, arc, lrb].map((text) => found(text))).toEqual(
      [2, 5, 1, 2].map((column) => [`column ${column}`, '10', '20', '10']),
    );
  });

  it('though a cell here and there is a misprint, or what a spreadsheet could not compute', () => {
    const rows = Array.from({ length: 12 }, (_, i) => `${i}\tkey ${i % 5}`);
    for (const odd of ['#DIV/0!', 'about 3', 'n/a', '']) {
      const text = rows.map((row, i) => (i === 3 ? row.replace(/^\d+/, odd) : row)).join('\n');
      expect(found(text)).toEqual(found(rows.join('\n')));
    }
  });

  it('and can be changed', () => {
    const text = 'time,key\n1,a\n2,b';
    expect([0, 1, -1].map((column) => found(text, column))).toEqual([
      ['time', '1', '2'],
      ['key', 'a', 'b'],
      ['lines', '1,a', '2,b'],
    ]);
    expect(readKeyList(text).columns).toEqual({
      all: [
        { title: 'time', values: ['1', '2'] },
        { title: 'key', values: ['a', 'b'] },
      ],
      keys: 1,
    });
  });

  it('or asked for, where it could be another one', () => {
    for (const text of [
      'a,b\nc,d\na,b',
      '1 2 3 4\n1 2 5 1\n2 3 4 5',
      'alpha 1\nbeta 2\nalpha 3',
      '1,2\n1,3\n2,3',
    ])
      expect(found(text)).toEqual([null]);
  });
});

describe('a list without columns stays one', () => {
  it.each([
    ['names of two words', ['Main Page', 'Ada Lovelace', 'Main Page']],
    ['search phrases', ['shoes', 'red shoes', 'iphone 15 case', 'red shoes', 'cheap flights']],
    ['phrases with the name of a column', ['key lime pie', 'red shoes', 'iphone 15 pro case', 'red shoes']],
    ['words with numbers', ['user 7', 'user 8', 'user 7']],
    ['names the other way round', ['Lovelace, Ada', 'Hopper, Grace', 'Lovelace, Ada']],
    ['hash tags', ['#cats', '#dogs', '#cats']],
    ['names that columns have, too', ['key', 'page', 'key']],
    ['addresses', ['/a?b=1,2', 'https://example.org/x;y', '/a?b=1,2']],
  ])('%s', (_, keys) => {
    expect(namesIn(keys.join('\n'))).toEqual(keys);
  });

  it('of anything that has no separator in it', async () => {
    const key = fc
      .stringMatching(/^[a-z][a-z0-9:._-]{0,20}$/)
      .filter((text) => !/^(key|url|path|uri)|id$|sep/.test(text));
    await fc.assert(
      fc.property(
        fc.array(key, { minLength: 2, maxLength: 30 }),
        fc.constantFrom('\n', '\r\n', '\r'),
        (keys, end) => {
          expect(namesIn(keys.join(end))).toEqual(keys);
          expect(namesIn(JSON.stringify(keys))).toEqual(keys);
          expect(namesIn(keys.map((one) => `"${one}"`).join(`,${end}`))).toEqual(keys);
        },
      ),
      { seed: 1 },
    );
  });
});

describe('what is no key', () => {
  it('is left out and named', () => {
    const text = '# trace\n// of May\nkey\nalpha\n*\n\nalpha';
    expect(namesIn(text)).toEqual(['alpha', 'alpha']);
    expect(readKeyList(text).problems).toEqual([
      'Line 3 is the header and was left out.',
      'Lines 1 and 2 are comments and were left out.',
      'Line 5 is a mark (*) and was left out.',
      'Line 6 is empty.',
    ]);
  });

  it('does not set apart two that are one: quotes, accents, and signs that nobody sees', () => {
    expect(readKeyList('beta\n"beta"\n\'beta\'\nbeta\u200B\n\uFEFFbeta\0').names).toEqual(['beta']);
    expect(readKeyList('caf\u00E9 1\ncafe\u0301\u00A01').names).toEqual(['caf\u00E9 1']);
  });
});

describe('counted lines', () => {
  it('stand for as many reads, in their order as far as it is known', () => {
    expect(found('   2 alpha\n   1 beta\n   1 alpha')).toEqual([
      'column 2',
      'alpha',
      'alpha',
      'beta',
      'alpha',
    ]);
    const sorted = '1200 alpha\n 300 beta\n   1 gamma';
    const { names, reads, problems } = readKeyList(sorted);
    expect(names.map((_, key) => reads.filter((one) => one === key).length)).toEqual([1200, 300, 1]);
    expect(reads.lastIndexOf(0)).toBeGreaterThan(1300);
    expect(readKeyList(sorted).reads).toEqual(reads);
    const many = readKeyList('3000000 alpha\n1000000 beta\n      1 gamma');
    expect([0, 1].map((key) => many.reads.filter((one) => one === key).length)).toEqual([750_000, 250_000]);
    expect(problems).toEqual([
      'The list says how often each key was read, and not when: the order of the reads is random.',
    ]);
  });
});

describe('a file with keys', () => {
  it('may be saved by anybody', () => {
    const names = (bytes: Uint8Array): readonly string[] => readKeyFile(bytes).names;
    expect(names(Buffer.from('\uFEFFä\nb', 'utf16le'))).toEqual(['ä', 'b']);
  });

  it('that holds none says why', () => {
    const problems = [Buffer.from('ä\nb', 'latin1'), Buffer.from('["a", "b"'), Buffer.from('{"a": 1}')].map(
      (bytes) => readKeyFile(bytes).problems,
    );
    expect(problems).toEqual([
      [expect.stringContaining('The list was not read: it is not text in UTF-8')],
      [
        'The list was not read: it begins like JSON but is not valid JSON (line 1, column 10: it is cut off: the [ of line 1, column 1 is still open).',
      ],
      ['The list was not read: it is JSON, and not one list of keys.'],
    ]);
  });
});

describe('a stream that is drawn', () => {
  it('is the same for the same seed, and names keys as the readers do', () => {
    const plan = { order: 'scans', keys: 5, every: 3, scanKeys: 2, skew: 1, count: 20, seed: 7 } as const;
    const { names, reads } = drawKeyList(plan);
    const keys = Array.from(reads, (key) => Number(names[key]));
    expect(keys.filter((key) => key >= 5)).toEqual([5, 6, 7, 8, 9, 10, 11, 12]);
    expect(drawKeyList(plan)).toEqual({ names, reads, problems: [] });
    expect(drawKeyList({ ...plan, seed: 8 }).reads).not.toEqual(reads);
  });
});

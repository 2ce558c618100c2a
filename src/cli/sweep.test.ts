/** Tests the commands `sweep` and `merge` from outside, as users run them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { lab } from '../labs/load-balancing/lab';
import { inputsOf } from '../labs/testing/runs';
import { createLog } from '../run/shared/log';
import { sampleStatistics } from '../run/shared/sweep/statistics';
import type { RunSummary } from '../run/metrics/view';
import { smallMoment } from '../scenario/testing/moments';
import { recordingText } from '../scenario/formats/links/write-moment';
import { fileOf, folder, sim } from './testing/sim';

vi.setConfig({ testTimeout: 60_000 });

const GIVEN = ['--set', 'lb.serverTimeoutMs=900', '--input', '1s crash s2', '--until', '2500ms'];
const VARIED = [
  '--vary',
  'lb.strategy=powerOfTwo,roundRobin',
  '--vary',
  'servers.present=2..6:2',
  '--seeds',
  '3..5',
];
const sweep = (...words: string[]) => sim('sweep', 'load-balancing', ...GIVEN, ...VARIED, ...words);

const whole = await sweep('--json', '--workers', '1');
const runs = whole.out
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as RunSummary);

describe('sweep --json', () => {
  it('prints the object of run for every value and every seed, in a fixed order', async () => {
    expect([whole.code, whole.err]).toEqual([0, '']);
    const order = runs.map(({ knobs, seed }) => [knobs['lb.strategy'], knobs['servers.present'], seed]);
    expect(order).toEqual(
      ['powerOfTwo', 'roundRobin'].flatMap((strategy) =>
        [2, 4, 6].flatMap((present) => [3, 4, 5].map((seed) => [strategy, present, seed])),
      ),
    );
    const knobs = ['--set', 'lb.strategy=roundRobin', '--set', 'servers.present=2'];
    const alone = await sim('run', 'load-balancing', ...GIVEN, ...knobs, '--seed', '4', '--json');
    expect(runs[10]).toEqual({ ...JSON.parse(alone.out), variant: undefined, told: undefined });
    expect(Object.keys(runs[10].knobs)).toEqual(['lb.serverTimeoutMs', 'lb.strategy', 'servers.present']);
  });

  it('leaves out a recording’s changes of the varied setting, and warns of a typed one', async () => {
    const log = createLog(inputsOf(['1s slow s2 5', '2s set s1.workers 9']));
    const file = fileOf('changed.faultline.json', recordingText({ ...smallMoment, log }));
    const words = ['--vary', 'servers.workers=3', '--seeds', '1..1', '--input', '3s set s2.workers 8'];
    const { out, err } = await sim('sweep', file, ...words, '--workers', '1', '--json');
    expect((JSON.parse(out) as RunSummary).inputs).toEqual([
      expect.stringContaining('slow s2'),
      '3s set s2.workers 8',
    ]);
    expect(err).toContain('"3s set s2.workers 8" overrides a varied setting');
  });

  it('prints the same for any number of workers', async () => {
    expect(await sweep('--json', '--workers', '3')).toEqual(whole);
    expect(await sweep('--json')).toEqual(whole);
  });

  it('says once which input could do nothing @slow', async () => {
    const { code, err } = await sim(
      'sweep',
      'load-balancing',
      '--vary',
      'servers.present=2,3',
      '--seeds',
      '1..2',
      '--until',
      '1s',
      '--input',
      '500ms heal',
      '--json',
    );
    expect([code, err]).toEqual([0, 'There is nothing to heal.\n']);
  });
});

describe('merge', async () => {
  const shards = await Promise.all(
    [1, 2, 3].map(async (part) => {
      const { out } = await sweep('--json', '--shard', `${part}/3`, '--workers', String(part));
      return fileOf(`shard-${part}.jsonl`, out);
    }),
  );

  it('joins shards into what one machine prints, in whatever order they are given', async () => {
    for (const order of [
      [0, 1, 2],
      [2, 0, 1],
    ]) {
      expect(await sim('merge', ...order.map((i) => shards[i]))).toEqual(whole);
    }
  });

  it('takes shards without a run, and lines ended by a carriage return @slow', async () => {
    const few = [
      'sweep',
      'load-balancing',
      '--vary',
      'servers.present=2..3',
      '--seeds',
      '7..7',
      '--until',
      '1s',
      '--json',
    ];
    const files = await Promise.all(
      [1, 2, 3].map(async (part) => {
        const { code, out } = await sim(...few, '--shard', `${part}/3`);
        expect(code).toBe(0);
        return fileOf(`few-${part}.jsonl`, out.replaceAll('\n', '\r\n'));
      }),
    );
    expect((await sim('merge', ...files)).out).toBe((await sim(...few)).out);
  });

  it('takes the lines in any order, and across the chunks in which it reads', async () => {
    const lines = shards.flatMap((path) => readFileSync(path, 'utf8').trimEnd().split('\n')).reverse();
    // An ideographic space has three bytes, so some chunks end within one.
    const joined = fileOf('joined.jsonl', lines.join(`${'\u3000'.repeat(10_000)}\n`));
    expect(await sim('merge', joined)).toEqual(whole);
  });

  it('takes what Windows saves of the output', async () => {
    const [first, second, third] = shards.map((path) => readFileSync(path, 'utf8'));
    const saved = [
      fileOf('wide.jsonl', Buffer.from(`\uFEFF${first.replaceAll('\n', '\r\n')}`, 'utf16le')),
      fileOf('other-way.jsonl', Buffer.from(`\uFEFF${second}`, 'utf16le').swap16()),
      fileOf('marked.jsonl', `\uFEFF${third}`),
    ];
    expect(await sim('merge', ...saved)).toEqual(whole);
  });

  it('says in a sentence what is missing, twice there, foreign or broken @slow', async () => {
    const foreign = fileOf(
      'foreign.jsonl',
      (await sweep('--json', '--shard', '2/3', '--set', 'lb.probes=false')).out,
    );
    const plain = fileOf('plain.jsonl', whole.out);
    const cut = fileOf('cut.jsonl', '{"a"');
    const old = fileOf('old.jsonl', Buffer.from('{"a":"ä"}', 'latin1'));
    const remark = fileOf('remark.jsonl', '# from the cluster');
    const nowhere = join(folder, 'nowhere.jsonl');
    const cases: [string[], string][] = [
      [[shards[0], shards[2]], 'Of 18 runs 6 are missing, all from shard 2/3.'],
      [
        [...shards, shards[1]],
        `Two lines are the same run: line 1 of ${shards[1]} and line 1 of ${shards[1]}.`,
      ],
      [[shards[0], foreign], `A line is of another sweep than those before it: line 1 of ${foreign}.`],
      [[plain], `A line is not of a shard of a sweep: line 1 of ${plain}.`],
      [
        [cut],
        `A line is not JSON: line 1 of ${cut} (column 5: it is cut off: the { of column 1 is still open).`,
      ],
      [
        [old],
        `${old} was not merged: it is not text in UTF-8, or in UTF-16 with a byte order mark: save it as UTF-8 (a spreadsheet as “CSV UTF-8”), and unpack an archive first.`,
      ],
      [[remark], `A line is not of a shard of a sweep: line 1 of ${remark}.`],
      [[nowhere], `The file ${nowhere} cannot be read.`],
      [[folder], `The file ${folder} cannot be read.`],
      [[fileOf('empty.jsonl', '')], 'There is no line in any of the files.'],
    ];
    for (const [files, sentence] of cases) {
      expect(await sim('merge', ...files)).toEqual({ code: 2, out: '', err: `${sentence}\n` });
    }
  });
});

describe('sweep in words', async () => {
  const { code, out, err } = await sweep('--workers', '2');
  const lines = out.trimEnd().split('\n');

  it('prints a row of each point, with the mean of each figure and its interval', () => {
    expect([code, err]).toEqual([0, '']);
    expect(lines[0]).toBe('Means over seeds 3..5 with 95 % intervals.');
    expect(lines[2]).toMatch(/^ +Latency, ms +Throughput, req\/s +Error rate$/);
    expect(lines[3]).toMatch(/^lb\.strategy +servers\.present +p50 +p99 +succeeded +offered +errors$/);
    expect(lines.slice(4).map((line) => line.split(/ +/).slice(0, 2))).toEqual(
      ['powerOfTwo', 'roundRobin'].flatMap((strategy) =>
        ['2', '4', '6'].map((present) => [strategy, present]),
      ),
    );
  });

  it('says the same as the lines', () => {
    const rates = runs.slice(9, 12).map(({ metrics }) => {
      const ok = metrics.throughputPerSec;
      return 'rate' in ok ? ok.rate : NaN;
    });
    const { mean, margin } = sampleStatistics(rates);
    expect(lines[7]).toContain(` ${Number(mean.toPrecision(4))} ±${Number(margin.toPrecision(2))} `);
  });

  it('needs no knob to vary: then it runs the lab as it is with each seed @slow', async () => {
    const plain = ['sweep', 'load-balancing', '--seeds', '3..4', '--until', '2s'];
    const lines = (await sim(...plain, '--json')).out.trim().split('\n');
    const made = lines.map((line) => JSON.parse(line) as RunSummary);
    expect(made.map(({ seed, knobs }) => [seed, knobs])).toEqual([
      [3, {}],
      [4, {}],
    ]);
    const alone = await sim('run', 'load-balancing', '--seed', '4', '--until', '2s', '--json');
    expect({ ...made[1], variant: 'round-robin', told: null }).toEqual(JSON.parse(alone.out));
    const [, , titles, labels, row, ...more] = (await sim(...plain)).out.trimEnd().split('\n');
    expect([titles, labels, row].map((line) => /^\S/.test(line))).toEqual([true, true, true]);
    expect(more).toEqual([]);
  });

  it('leaves out an interval of one seed, and says what is unknown', async () => {
    const bare = await sim(
      'sweep',
      'load-balancing',
      '--vary',
      'servers.present=4',
      '--seeds',
      '1..1',
      '--until',
      '100ms',
    );
    expect(bare.out.trimEnd().split('\n')[4]).toMatch(/^4( +unknown){2} +0 +\d+ +0$/);
  });

  it('shows the signals of a scenario from a file @slow', async () => {
    const mine = fileOf('mine.json', JSON.stringify(lab.scenario));
    const { out } = await sim(
      'sweep',
      mine,
      '--vary',
      'servers.present=3,4',
      '--seeds',
      '1..2',
      '--until',
      '3s',
    );
    expect(out).toMatch(/\nservers\.present +p50 +p99 +succeeded +offered +errors\n3 +\S+ ±/);
  });
});

describe('what is wrong with the words is said in one sentence', () => {
  const vary = ['sweep', 'load-balancing', '--vary'];
  const fine = [...vary, 'servers.present=2..4'];
  it.each([
    [['sweep'], /^sweep needs the name of a lab\.$/],
    [['sweep', 'load-balancing', '--seed', '3'], /^sweep has no option --seed; it has --vary, --seeds,/],
    [['merge'], /^merge needs the files/],
    [['sweep', 'nothing', '--vary', 'a.b=1'], /^There is no lab called nothing; /],
    [
      [...fine, '--vary', 'lb.probes=true', '--vary', 'lb.ejection=true'],
      /^A sweep varies at most two settings with --vary, not 3\.$/,
    ],
    [[...vary, 'strategy'], /^"strategy" varies nothing: /],
    [[...vary, 'servers.present=6..2'], /^The range 6\.\.2 of servers\.present is empty/],
    [[...vary, 'servers.present=2..40'], /^servers\.present must be a whole number from 1 to 10\.$/],
    [[...vary, 'lb.strategy=roundRobin,best'], /^lb\.strategy must be one of .*, not "best"\.$/],
    [[...vary, 'lb.wings=1'], /^lb\.wings is not a setting of this scenario/],
    [[...vary, 'balancer.strategy=random'], /^balancer\.strategy is not a setting of this scenario/],
    [[...vary, 'lb.loadFactor=0.1..2:0.1'], /^lb\.loadFactor must be .* too low/],
    [[...fine, '--vary', 'servers.present=4'], /^servers\.present is varied twice\.$/],
    [[...fine, '--set', 'servers.present=4'], /^servers\.present is both set and varied\.$/],
    [[...fine, '--seeds', '7'], /^--seeds must be a range/],
    [[...fine, '--seeds', '9..1'], /^--seeds must be a range/],
    [[...fine, '--seeds', '0..4294967295'], /^A sweep has at most .* runs/],
    [[...fine, '--json', '--shard', '3/2'], /^--shard must be/],
    [[...fine, '--json', '--shard', '0/2'], /^--shard must be/],
    [[...fine, '--shard', '1/2'], /^--shard needs --json/],
    [[...fine, '--workers', '0'], /^--workers must be a whole number from 1/],
    [[...fine, '--until', 'soon'], /^--until must be a duration/],
    [[...fine, '--input', '1s explode s1'], /has no known action/],
  ])('%j', async (words, sentence) => {
    const { code, out, err } = await sim(...words);
    expect([code, out]).toEqual([2, '']);
    expect(err.trim()).toMatch(sentence);
    expect(err.trim().split('\n')).toHaveLength(1);
  });
});

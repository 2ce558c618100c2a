// @quick
/** Tests the Markdown of a report with a CommonMark parser, and its links with the reader of the command line. */
import * as fc from 'fast-check';
import { renderToStaticMarkup } from 'react-dom/server';
import Markdown from 'react-markdown';
import { expect, it } from 'vitest';
import { toMermaid } from '../builder/mermaid/to-mermaid';
import type { Failure } from '../report/shared/findings';
import type { Fix } from '../report/shared/fixes/types';
import { formatComponentTable } from '../report/shared/markdown/assumptions';
import { reportMarkdown, type ReportDocument } from '../report/shared/markdown/report-markdown';
import { escapeText, formatCodeBlock } from '../report/shared/markdown/syntax';
import { ownReplaySource } from '../report/shared/replay';
import { makeReport } from '../report/shared/report';
import { buildScenario, inThreadRunner, planOf, resultOf } from '../report/testing/breaking';
import { currentBranch } from '../run/shared/log';
import { builtIn } from '../scenario/model/parts';
import { formatInput } from '../scenario/text/words';
import { openLink } from './file';

const render = (children: string): string => renderToStaticMarkup(Markdown({ children }));
const asHtml = (text: string): string => renderToStaticMarkup(text);
const countCells = (row: string): number => row.replace(/\\./g, '').split('|').length;

const NASTY = 'a | b `c` <b>d</b>\n# e\n```\n[f](g) *h* _i_ &amp; \\| $j$';
const typedTexts = fc
  .array(fc.constantFrom(...NASTY.split(/(?=[ \n])/), ...'\\`*_[]()<>|&~#!-+=.1x \n'.split('')), {
    size: 'small',
  })
  .map((pieces) => pieces.join(''))
  .filter((text) => text.trim() !== '');

it('keeps any text as text in a paragraph, a heading, a cell and a code block', async () => {
  await fc.assert(
    fc.property(typedTexts, (text) => {
      const [escaped, line] = [escapeText(text), asHtml(text.replace(/\s+/g, ' ').trim())];
      expect(render(escaped)).toBe(`<p>${line}</p>`);
      expect(render(`## ${escaped}`)).toBe(`<h2>${line}</h2>`);
      expect(countCells(escaped)).toBe(1);
      expect(render(formatCodeBlock('', text))).toBe(`<pre><code>${asHtml(text.trimEnd())}\n</code></pre>`);
    }),
    { seed: 1, numRuns: 200 },
  );
});

it('links any address as it was typed, whatever stands around it', async () => {
  const paths = fc.string({ unit: fc.constantFrom(...'&#~_*$|=?/@.[]x'.split(''), '(y)') });
  await fc.assert(
    fc.property(typedTexts, paths, fc.constantFrom('', '.', '),', '”'), (text, path, end) => {
      const address = `https://wiki.example.org/${path}z`;
      const escaped = escapeText(`${text} (${address}${end} ${text}`);
      expect(render(escaped).match(/(?<=<a href=")[^"]*/g)).toEqual([asHtml(encodeURI(address))]);
      expect(countCells(escaped)).toBe(1);
    }),
  );
});

it.each([
  ['www.example.org/~ops', '<a href="http://www.example.org/~ops">http://www.example.org/~ops</a>'],
  ['Ask @oncall, or @shop/db_team.', 'Ask <code>@oncall</code>, or <code>@shop/db_team</code>.'],
  ['`@oncall`', '`<code>@oncall</code>`'],
  ['ops@example.org', 'ops@example.org'],
])('leaves GitHub no bare address and no mention in %s', (text, html) => {
  expect(render(escapeText(text))).toBe(`<p>${html}</p>`);
});

const drawn = buildScenario('clients service clients>api', { 'clients.ratePerSec': 4 });
const scenario = {
  ...drawn,
  title: NASTY,
  slo: { successPercent: 90, latencyMs: 500 },
  nodes: drawn.nodes.map((node) =>
    node.id === 'api' ? { ...node, note: NASTY, guessed: ['workers'] } : node,
  ),
};
const plan = planOf(scenario);
const report = resultOf(await makeReport(plan, inThreadRunner(plan)));

function markdownWith(replay: Partial<ReportDocument['replay']>): Promise<string> {
  const defaults = { source: ownReplaySource(scenario), address: null, command: 'faultline run a.json' };
  return reportMarkdown(builtIn, { scenario, report, replay: { ...defaults, ...replay } });
}

it('names the applied fixes, and the work that has not ended', async () => {
  expect(await markdownWith({})).toMatch(/Incomplete:.*search for fixes.*guesses have not been tested/);
  const markdown = await reportMarkdown(builtIn, {
    scenario: drawn,
    report,
    fixSearch: { mends: [], unmended: [], untried: [] },
    appliedFixes: ['Run 2 instances of api'],
    replay: { source: ownReplaySource(drawn), address: null, command: null },
  });
  expect(markdown).toContain('**Fixes already applied:** Run 2 instances of api.');
  expect(markdown).not.toContain('Incomplete');
});

it('states the assumptions and the incidents, with what the user typed as text', async () => {
  const markdown = await markdownWith({});
  const html = render(markdown);
  expect(markdown).toMatch(/in Faultline \d+\.\d+\.\d+,/);
  expect(html.match(/(?<=<h\d>).*(?=<\/h)/g)).toEqual([
    `Resilience: ${asHtml(NASTY.replaceAll('\n', ' '))}`,
    ...['Single points of failure', 'Best fixes', 'Single failures', 'Capacity', 'The model'],
  ]);
  expect(html).not.toMatch(/<(em|a)\b/);
  expect(html.match(/<code class="[\w-]+/g)).toHaveLength(2);
  for (const table of markdown.match(/(^\|.*\n)+/gm) ?? [])
    expect(new Set(table.trimEnd().split('\n').map(countCells)).size).toBe(1);
  expect(markdown).toMatch(/\| api \| Service \| 1 \| Workers: 4 \*\*\(guess\)\*\*; .*Service time: 30 ms/);
  expect(markdown).toMatch(
    /\| api crashes silently or refuses connections \| 100 % \| no recovery \|.*\*\*FAIL\*\* \|.* run 2 \|/,
  );
  expect(markdown).toMatch(/# run 2\nfaultline run a.json --seed \d .*--input "[\d.]+m?s crash api"\n/);
});

function markdownOf(failures: Failure[], fixes: Fix[] = [], isComplete = true): Promise<string> {
  return reportMarkdown(builtIn, {
    scenario,
    report: { ...report, failures, coverage: { ...report.coverage, isComplete } },
    fixSearch: { mends: fixes, unmended: [], untried: [] },
    replay: { source: ownReplaySource(scenario), address: null, command: 'faultline run a.json' },
  });
}

/** The crash of the only service, with another title and other figures. */
function failureOf(title: string, share = 1, incident: Partial<Failure['incident']> = {}): Failure {
  const [crash] = report.failures;
  return {
    ...crash,
    title,
    harmed: [share, share],
    incident: { ...crash.incident, ...incident },
    run: { ...crash.run },
  };
}

const unfolded = (markdown: string): string => markdown.replace(/<details>[^]*?<\/details>/g, '');

it('names each single point of failure once, and no failure that ends', async () => {
  const backlog = { messages: [18, 18] as [number, number], growsPerSec: 0.6, share: 1 };
  const blip = failureOf('1 of 2 servers of web crashes silently', 0.1, {
    outcome: 'recovers',
    durationSec: [3, 3],
  });
  const markdown = await markdownOf([
    failureOf('api crashes silently'),
    failureOf('api refuses connections', 0.5),
    failureOf('jobs crashes silently', 0.02),
    failureOf('mailer crashes silently', 0, { outcome: 'none', backlog }),
    { ...failureOf('db is 5 times slower'), fault: 'slow' },
    failureOf('cron crashes silently', 0, { missingEvidence: 'no request needed it' }),
    blip,
  ]);
  const [, section] = markdown.split('\n### ');
  expect(section.match(/^- .*/gm)).toEqual([
    '- All or nearly all requests fail or are slow: **api**',
    '- Some requests stay failed or slow: **jobs** (2 %)',
    '- The backlog keeps growing: **mailer**',
    '- Not shown to recover: **cron**',
  ]);
  expect(unfolded(section)).toContain('Not tested: clients');
  expect(await markdownOf([blip])).toContain('None found');
  expect(await markdownOf([blip], [], false)).not.toContain('None found');
});

it('merges only equal rows, and keeps the run of each fault', async () => {
  const markdown = await markdownOf([
    failureOf('a crashes silently'),
    failureOf('b crashes silently', 0.5),
    failureOf('a refuses connections'),
    failureOf('b refuses connections', 0.5, { lostWrites: [3, 3] }),
  ]);
  expect(markdown.match(/(?<=^\| )[ab] .*?(?= \|)/gm)).toEqual([
    'a crashes silently or refuses connections',
    'b crashes silently',
    'b refuses connections',
  ]);
  // Run 1 is the load test, so the third fault has run 4.
  expect(markdown).toContain('- a refuses connections: run 4');
});

it('shows the fixes of three components, and folds the others and the method', async () => {
  const fixes = ['a1', 'a2', 'b1', 'c1', 'd1'].map((says): Fix => ({
    says,
    why: '</details><b>',
    part: says[0],
    cures: `${says[0]} crashes silently`,
    alsoCures: [],
    before: [1, 1],
    after: [0, 0],
    incidents: null,
    slo: null,
    sloBefore: null,
    costs: '+40 € a month.',
    euros: 40,
    harmsElsewhere: says === 'b1',
    run: report.failures[0].run,
    scenario,
  }));
  const markdown = await markdownOf(report.failures, fixes);
  expect(markdown.match(/^\d\. .*/gm)).toEqual([
    '1. **a1.** When a crashes silently: 100 % → 0 % failed or slow. +40 € a month.',
    '2. **b1.** When b crashes silently: 100 % → 0 % failed or slow. +40 € a month. It makes another failure worse.',
    '3. **c1.** When c crashes silently: 100 % → 0 % failed or slow. +40 € a month.',
  ]);
  for (const text of ['**a2.**', '**d1.**', 'runs in all', 'Each fault stays', 'Workers: 4']) {
    expect(markdown).toContain(text);
    expect(unfolded(markdown)).not.toContain(text);
  }
  // HTML lasts until a blank line, and escapes do not work inside it.
  for (const html of markdown
    .split('\n\n')
    .filter((block) => /(?<!\\)</.test(block) && !block.startsWith('```')))
    expect(html.trim()).toMatch(/^(<details>\n<summary>[\w ,:%-]+<\/summary>|<\/details>)$/);
});

it('embeds the diagram without the comments of an export', async () => {
  const markdown = await markdownWith({});
  expect(toMermaid(builtIn, scenario)).toContain('%%');
  expect(markdown).toMatch(/```mermaid\n[^]*-->/);
  expect(markdown).not.toContain('%%');
});

it('links each incident to its run', async () => {
  const markdown = await markdownWith({ address: 'https://example.org/a(b)/' });
  const links = render(markdown).match(/(?<=href=")[^"]+/g) ?? [];
  expect(links).toHaveLength(markdown.split('[replay]').length - 1);
  const { run } = report.failures[0];
  const moment = (await openLink(links[0] ?? ''))?.recorded?.moment;
  expect(moment).toMatchObject({ seed: run.seed, scenario: { slo: scenario.slo } });
  expect(moment && currentBranch(moment.log).inputs.map(formatInput)).toEqual(run.inputs);
});

it('states the settings of a call that replace those of its service', () => {
  const calling = buildScenario('clients service partner clients>api api>partner');
  const callSettings = { partner: { timeoutMs: 3000, attempts: 2 } };
  const nodes = calling.nodes.map((node) => (node.id === 'api' ? { ...node, callSettings } : node));
  expect(formatComponentTable(builtIn, { ...calling, nodes })).toMatch(
    /\| api \|.*; Calls to partner: timeout 3,000 ms, 2 attempts \|/,
  );
});

// @quick
import { describe, expect, it } from 'vitest';
import { buildModel, ScenarioProblem } from '../model/build';
import { placedInFile, readFile, sizeProblem } from './file';
import { builtIn } from '../model/parts';
import { recordingText } from './links/write-moment';
import { smallMoment } from '../testing/moments';
import type { Scenario } from '../system/types';

const scenario: Scenario = {
  version: 2,
  title: 'Zwei Knöten',
  seed: 1,
  pace: 1,
  nodes: [
    { id: 'clients', kind: 'traffic-source', at: [0, 0] },
    { id: 's1', kind: 'service', group: 'servers', at: [200, 0] },
  ],
  links: [{ between: ['clients', 's1'] }],
};
const text = JSON.stringify(scenario, null, 2);
const good = { ok: true, value: { scenario, moment: null } };

function read(content: string | Uint8Array) {
  return readFile('own.json', typeof content === 'string' ? Buffer.from(content) : content);
}

function problemOf(content: string | Uint8Array): string {
  const checked = read(content);
  return checked.ok ? 'none' : checked.problem;
}

/** A text in UTF-16, as some Windows programs save it. */
function utf16(content: string, bigEndian = false): Buffer {
  const bytes = Buffer.from(content, 'utf16le');
  return bigEndian ? bytes.swap16() : bytes;
}

describe('a scenario file', () => {
  it.each([
    ['as it is', text],
    ['with a byte-order mark', `\uFEFF${text}`],
    ['in UTF-16 with a mark', utf16(`\uFEFF${text}`)],
    ['in UTF-16, the other way round', utf16(`\uFEFF${text}`, true)],
    ['with the line ends of Windows', text.replaceAll('\n', '\r\n')],
    ['with the line ends of old Macs', text.replaceAll('\n', '\r')],
    ['with comments', text.replace('{', '{ // mine\n/* all of it */')],
    ['with commas after the last items', text.replaceAll(/([}\]"\d])(\n *[}\]])/g, '$1,$2')],
    ['with the address of a schema', text.replace('{', '{ "$schema": "x.json",')],
  ])('%s is read alike', (_, content) => {
    expect(read(content)).toEqual(good);
  });

  it('is told from a recording', () => {
    const recording = recordingText(smallMoment);
    const opened = { ok: true, value: { scenario: null, moment: smallMoment } };
    for (const content of [recording, utf16(`\uFEFF${recording}`), recording.replace('{', '{"$schema":"x",')])
      expect(read(content)).toEqual(opened);
  });
});

describe('what cannot be opened is refused in one sentence that says what is wrong, and where', () => {
  const changed = (from: string | RegExp, to: string): string => {
    const other = text.replace(from, to);
    expect(other).not.toBe(text);
    return other;
  };
  it.each([
    ['', 'it is empty.'],
    [
      changed('"title"', '“title”'),
      'it is not JSON (line 3, column 3: a curly quote (“) stands where a straight one (") belongs).',
    ],
    [
      text.slice(0, 90),
      'it is not JSON (line 8, column 2: it is cut off: the { of line 7, column 5 is still open).',
    ],
    [changed('"s1"', '"clients"'), 'nodes.1.id of the scenario is taken: two nodes are called clients'],
    [
      changed('"seed": 1', '"seed": "x"'),
      'seed of the scenario must be a number; it is "x" (line 4, column 3).',
    ],
    [changed('"pace"', '"speed"'), 'pace of the scenario is missing (line 1, column 1).'],
    [
      changed('"pace"', '"surprise": 1, "pace"'),
      'surprise of the scenario is not a known field (line 5, column 3).',
    ],
    [changed('"s1"', '"s\u200B1"'), 'it is "s<U+200B>1" (line 16, column 7).'],
    [
      recordingText(smallMoment).replace('"action": "crash"', '"action": "crush"'),
      'inputs.0.action of the moment must be the name of an action; it is "crush" (line',
    ],
    [
      recordingText({ ...smallMoment, scenario }).replace('"pace": 1', '"pace": 0'),
      'pace of the scenario must be at least 0.001; it is 0 (line 9, column 5).',
    ],
    [
      '{"faultline":"recording","version":9}',
      'The moment is of version 9, and this page knows versions up to 1 (line 1, column 26).',
    ],
    ['{"faultline":"recording"}', 'The moment has no version'],
    ['{"faultline":"recording","version":0}', 'older than any this page knows'],
    ['{"faultline":"recording","version":1,"lab":"no-such"}', 'of the moment is missing'],
    ['{"faultline":"poem"}', 'must be "recording" or "guide"'],
    [
      changed('"kind": "service"', '"kind": "service", "evil": 1'),
      'nodes.1.evil of the scenario is not a known field',
    ],
    [Buffer.from(text, 'latin1'), 'it is not text in UTF-8'],
    [utf16(text), 'byte order mark'],
    [Buffer.from([0x1f, 0x8b, 8, 0]), 'unpack an archive first.'],
  ])('%#', (content, sentence) => {
    const problem = problemOf(content);
    expect(problem).toMatch(/^own\.json was not opened: .+\.$/);
    expect(problem).toContain(sentence);
  });

  it.each([
    ['empty.mmd', '', 'it is empty.'],
    ['empty.json', '\uFEFF \r\n', 'it is empty.'],
    ['arrows.mmd', 'web --> db', 'it has no Mermaid diagram. Begin it with a line such as “flowchart LR”.'],
  ])('%s', (name, content, cause) => {
    expect(readFile(name, Buffer.from(content))).toEqual({
      ok: false,
      problem: `${name} was not opened: ${cause}`,
    });
  });

  it('at once when it is too large', () => {
    const problem = 'own.json was not opened: it has 2.3 MB, and at most 1 MB are read.';
    expect([sizeProblem('own.json', 2_300_000), sizeProblem('own.json', 1_000_000)]).toEqual([problem, null]);
    expect(problemOf(new Uint8Array(2_300_000))).toBe(problem);
  });
});

describe('what makes no sense is refused when a model is made of it, with its place in the file', () => {
  /** The sentence about the small scenario with this invalid content. */
  const refused = (content: string): string => {
    const bytes = Buffer.from(content);
    const checked = readFile('own.json', bytes);
    if (!checked.ok) throw new Error(checked.problem);
    const { scenario: own, moment } = checked.value;
    try {
      buildModel(builtIn, own ?? moment?.scenario ?? scenario, moment?.knobs);
    } catch (error) {
      if (error instanceof ScenarioProblem) return placedInFile(bytes, error.message, error.path);
      throw error;
    }
    return 'none';
  };
  const withParams = (params: string): string =>
    text.replace('"group": "servers"', `"group": "servers",\n      "params": {\n        ${params} }`);
  const recorded = (from: string, to: string): string =>
    recordingText({ ...smallMoment, scenario, knobs: { 's1.workers': 2 } }).replace(from, to);

  it.each([
    [text.replace('"service"', '"servise"'), 'is of kind servise, which does not exist (line 17, column 7).'],
    [
      withParams('"workerz": 2'),
      'has a parameter workerz, which a service does not know (line 20, column 9).',
    ],
    [withParams('"queueCapacity": 3,\n"workers": 0'), '0 is too low (line 21, column 1).'],
    [
      withParams('"downstream": "s7"'),
      's1.downstream names s7, which is no node or group (line 20, column 9).',
    ],
    [
      text.replace('"servers"', '"clients"'),
      'The group clients has the same name as a node (line 15, column 5).',
    ],
    [text.replace(/"s1"(?=\n *\])/, '"s9"'), 'A link ends at s9, which is no node (line 26, column 5).'],
    [recorded('"s1.workers": 2', '"s1.workerz": 2'), 's1.workerz is not a setting of this scenario'],
    [recorded('"service"', '"servise"'), 'is of kind servise, which does not exist'],
  ])('%#', (content, sentence) => {
    const problem = refused(content);
    expect(problem).toContain(sentence);
    expect(problem).toMatch(/ \(line \d+, column \d+\)\.$/);
    const line = Number(/line (\d+)/.exec(problem)?.[1]);
    // The error is in the changed line, or in the part around it.
    expect(line).toBeGreaterThan(1);
  });
});

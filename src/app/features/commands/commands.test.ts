import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { NodeDetails, SummaryView } from '../../../protocol/messages';
import type { Lab } from '../../../scenario/lab/types';
import { NO_GUIDE, useGuide } from '../../state/guide';
import { usePrefs } from '../../state/storage/prefs';
import { controller } from '../../state/run/controller';
import { useLab, type LabState } from '../../state/run/store';
import type { Command } from '../../state/actions/action';
import { allCommands, keyCommands } from './commands';
import { loadTextIndex } from '../search/load-index';
import { findCommands } from './find';
import { KEY_ROWS } from '../../state/actions/keys';

const mocks = { act: vi.fn(() => Promise.resolve()), setSpeed: vi.fn() };

function summary(id: string, life: SummaryView['life'] = 'up'): SummaryView {
  return {
    id,
    life,
    died: '',
    sinceUs: 0,
    paused: false,
    slow: 1,
    isolated: false,
    headline: { value: 0, unit: '', help: '' },
    chip: null,
    meters: [],
    slots: null,
    note: '',
  };
}

const LAB: Lab = {
  scenario: { version: 2, title: 'Test', seed: 1, pace: 1, nodes: [], links: [] },
  knobs: [],
  presets: [{ id: 'slow', title: 'A slow start', help: 'It starts slowly.', knobs: {} }],
  charts: [],
  views: [],
  invariants: [],
  experiments: [{ id: 'kill', title: 'Kill a server', expect: 'Errors stop.', untilSec: 10 }],
  code: [],
};

function stateWith(change: Partial<LabState> = {}): LabState {
  const node = (id: string, glyph: 'clients' | 'service', present = true) => ({
    id,
    kind: glyph,
    title: id,
    glyph,
    isSource: glyph === 'clients',
    group: id,
    present,
    mode: '',
    actions: id === 's1' ? [{ name: 'flush', title: 'Empty the cache', help: 'All gone.' }] : [],
  });
  useLab.setState({
    labId: 'test',
    lab: LAB,
    life: 'running',
    speed: 1,
    selection: null,
    trial: null,
    opened: {
      hasProtocol: false,
      nodes: [node('clients', 'clients'), node('s1', 'service'), node('s2', 'service', false)],
      links: [
        { from: 'clients', to: 's1' },
        { from: 's1', to: 'clients' },
        { from: 's1', to: 's2' },
      ],
      params: {},
      invariants: [],
      metrics: [],
    },
    summaries: { clients: summary('clients'), s1: summary('s1'), s2: summary('s2', 'absent') },
    ...change,
  });
  return useLab.getState();
}

const nobody = new Map<string, NodeDetails>();
const titles = (commands: readonly Command[], group: string): string[] =>
  commands
    .filter((one) => one.group === group)
    .map(({ title, context }) => `${title} ${context ?? ''}`.trim());

beforeEach(() => {
  vi.clearAllMocks();
  vi.spyOn(controller, 'act').mockImplementation(mocks.act);
  vi.spyOn(controller, 'setSpeed').mockImplementation(mocks.setSpeed);
  vi.spyOn(usePrefs, 'getState').mockReturnValue({
    ...usePrefs.getState(),
    theme: 'dark',
    singleKeys: true,
    tools: [],
    moreCharts: true,
  });
});

afterEach(() => {
  vi.restoreAllMocks();
});

describe('all commands', () => {
  it('have ids of their own within their groups', () => {
    const ids = allCommands(stateWith(), nobody).map(({ group, id }) => `${group} ${id}`);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('name every node that is there, and no other', () => {
    const nodes = titles(allCommands(stateWith(), nobody), 'Nodes');
    expect(nodes).toContain('Select s1');
    expect(nodes).toContain('Crash s1');
    expect(nodes.join()).not.toContain('s2');
  });

  it('name every link once, both ways of it together', () => {
    const links = titles(allCommands(stateWith(), nobody), 'Links');
    expect(links.filter((title) => title.startsWith('Cut both ways'))).toEqual([
      'Cut both ways clients ↔ s1',
    ]);
  });

  it('put what is selected in a group of its own, with its keys', () => {
    const commands = allCommands(stateWith({ selection: { kind: 'node', id: 's1' } }), nobody);
    const crash = commands.find(({ group, title }) => group === 'Selected: s1' && title === 'Crash');
    expect(crash?.shortcut).toBe('X');
    expect(titles(commands, 'Nodes')).not.toContain('Crash s1');
  });

  it('offer what the kind of a node can do, before the node has been asked', () => {
    const command = allCommands(stateWith(), nobody).find(({ title }) => title === 'Empty the cache');
    expect(command).toMatchObject({ group: 'Nodes', context: 's1', refusal: null });
  });

  it('offer what a node says that it can do', () => {
    const drain = { name: 'drain', title: 'Drain', help: 'No new requests.', refusal: 'It drains already.' };
    const details = new Map([['s1', { actions: [drain] } as unknown as NodeDetails]]);
    const command = allCommands(stateWith(), details).find(({ title }) => title === 'Drain');
    expect(command).toMatchObject({ group: 'Nodes', context: 's1', refusal: 'It drains already.' });
  });

  it('hold presets and experiments of the lab, and the way out of an experiment', () => {
    expect(titles(allCommands(stateWith(), nobody), 'Experiments')).toEqual(['Kill a server']);
    expect(titles(allCommands(stateWith(), nobody), 'Start from')).toEqual(['A slow start']);
    const [experiment] = LAB.experiments;
    const during = stateWith({ trial: { experiment, verdict: null, beside: null } });
    expect(titles(allCommands(during, nobody), 'Experiments')[0]).toBe('Back to my run');
  });

  it('say why they cannot be done', () => {
    const without = stateWith({ opened: null });
    const refusals = new Map(allCommands(without, nobody).map(({ id, refusal }) => [id, refusal]));
    expect(refusals.get('spike')).toBe('This lab has no traffic source.');
    expect(refusals.get('crash')).toBe('Select a node first.');
    const fastest = allCommands(stateWith({ speed: 1000 }), nobody).find(({ id }) => id === 'faster');
    expect(fastest?.refusal).toBe('This is the highest speed.');
  });
});

describe('keys', () => {
  it('run commands that exist', () => {
    useGuide.setState({ guide: { id: 'tour', title: 'A tour', stops: [] } });
    const ids = new Set(keyCommands(stateWith()).map(({ id }) => id));
    useGuide.setState(NO_GUIDE);
    const wanted = KEY_ROWS.flatMap(({ commands }) => Object.values(commands));
    // The system has two nodes, so seven of the nine commands that select a node by number do not exist.
    const known = wanted.filter((id) => !/^node [3-9]$/.test(id));
    expect(known.filter((id) => !ids.has(id))).toEqual([]);
  });

  it('crash what is selected, and restart it', () => {
    const run = (life: SummaryView['life']) => {
      const state = stateWith({
        selection: { kind: 'node', id: 's1' },
        summaries: { s1: summary('s1', life) },
      });
      keyCommands(state)
        .find(({ id }) => id === 'crash')
        ?.run();
    };
    run('up');
    expect(mocks.act).toHaveBeenLastCalledWith({ action: 'crash', target: 's1', args: [] });
    run('down');
    expect(mocks.act).toHaveBeenLastCalledWith({ action: 'restart', target: 's1', args: [] });
  });

  it('go to the next stop of the speed, as the choice of the user', () => {
    keyCommands(stateWith({ speed: 1 }))
      .find(({ id }) => id === 'slower')
      ?.run();
    expect(mocks.setSpeed).toHaveBeenCalledWith(0.5, true);
  });
});

describe('finding commands', async () => {
  const index = await loadTextIndex();
  const items = (text: string, state = stateWith()) =>
    findCommands(allCommands(state, nobody), text, index).flatMap(({ commands }) => commands);
  const found = (text: string): string[] =>
    items(text).map(({ title, context = '', result }) => (result ? title : `${title} ${context}`.trim()));

  it('shows what is of general use before anything is typed', () => {
    const groups = findCommands(allCommands(stateWith(), nobody), ' ').map(({ title }) => title);
    expect(groups.slice(0, 2)).toEqual(['Time', 'System']);
    expect(groups).not.toContain('Nodes');
  });

  it('finds headings of the manual, but ranks a command or lab of that name first', () => {
    const types = (text: string) => items(text).map(({ result }) => result?.type ?? 'Command');
    expect(types('github pages')[0]).toBe('Manual');
    expect(types('raft')[0]).toBe('Lab');
    for (const text of ['crash', 'partition', 'compare', 'reset', 'settings', 'present', 'latency'])
      expect(types(text)[0], text).toBe('Command');
  });

  it.each(['Metrics', 'Trace', 'Burst', 'Log', 'Table'])(
    'ranks a variant called %s above a command that has that word as another name',
    (title) => {
      const variant: Command = { id: 'variant', group: 'Signal', title, run: vi.fn() };
      const [{ commands }] = findCommands([...allCommands(stateWith(), nobody), variant], title, index);
      expect(commands[0]).toBe(variant);
    },
  );

  it('finds an action with its node, in either order', () => {
    expect(found('crash s1')[0]).toBe('Crash s1');
    expect(found('s1 crash')[0]).toBe('Crash s1');
  });

  it('finds by other words and by letters that are left out', () => {
    expect(found('zoom')).toContain('Fit to screen');
    expect(found('packet loss clints')[0]).toBe('Packet loss 20 % clients ↔ s1');
    expect(found('qwxz')).toEqual([]);
    expect(found('spike clints')[0]).toBe('Spike ×10 for 5 s clients');
  });

  it('finds a lab by a product or a symptom, but not by one word of a command', () => {
    expect(found('kafka')[0]).toBe('Partitioned log');
    expect(found('my customers were charged twice')[0]).toBe('Idempotency');
    expect(found('crash s9')).toEqual([]);
  });

  it.each(['part', 'partit', 'partition', 'Partition'])(
    'offers the partition for the keyboard first: %s',
    (text) => {
      expect(found(text)[0]).toBe('Choose partition sides');
      expect(found('draw partition')[0]).toBe('Draw partition');
    },
  );

  it.each([
    ['state machine', 'Show State machine'],
    ['xstate', 'Show State machine'],
    ['Statechart', 'Show State machine'],
    ['sequence diagram', 'Show Sequence diagram'],
    ['space-time', 'Show Sequence diagram'],
    ['settings', 'Show Settings'],
    ['knobs', 'Show Settings'],
    ['latency', 'Show More charts'],
    ['throughput', 'Show More charts'],
    ['kill s1', 'Kill process s1'],
    ['cut off s1', 'Isolate s1'],
    ['network partition', 'Choose partition sides'],
    ['reset', 'Reset'],
    ['start over', 'Reset'],
    ['baseline', 'Before and after'],
  ])('finds a command by its usual name: %s', (text, title) => {
    const state = stateWith({ lab: { ...LAB, views: ['statechart', 'space-time'] } });
    const [first] = items(text, state);
    expect(`${first.title} ${first.context ?? ''}`.trim()).toBe(title);
  });

  it('lists Compare once, and finds what has replaced the other ways to compare', () => {
    for (const text of ['', 'comp', 'Compare'])
      expect(
        items(text).flatMap(({ title, result }) =>
          !result && /^Compar|baseline|^Side by side|^Sweep/.test(title) ? title : [],
        ),
      ).toEqual(['Compare all']);
    expect(found('sweep')[0]).toBe('Compare all');
    expect(found('comparison')[0]).toBe('Before and after');
  });

  it('says that a lab lacks the view that was searched for', () => {
    const [group] = findCommands(allCommands(stateWith(), nobody), 'xstate');
    expect(group.commands[0]).toMatchObject({ refusal: 'This lab does not have this view.' });
  });

  it('leaves out what matches by chance', () => {
    expect(found('crash s1')).not.toContain('Stop the traffic for 5 s clients');
  });
});

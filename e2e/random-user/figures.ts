/** Compares the figures of one name on the clients' cards, the charts, a chart's tooltip and the narration. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ScenarioNode } from '../../src/scenario/system/types';
import { labOf, LABS } from '../support';
import type { SignalTexts } from './screen';

/** What a lab says about whose requests its charts count. */
export interface Scope {
  clients: readonly ScenarioNode[];
  /** The clients or groups that the charts count, where their subtitle names none; without it, all that are drawn. */
  victims?: readonly string[];
  /** The latency chart shows jobs, while the narration speaks of requests. */
  chartsJobs: boolean;
}

async function isClientKind(kind: string): Promise<boolean> {
  const nodes = join(LABS, '..', 'nodes');
  const path = readdirSync(nodes)
    .map((module) => join(nodes, module, kind, 'index.ts'))
    .find(existsSync);
  if (path === undefined) throw new Error(`There is no kind ${kind}.`);
  const exported = (await import(pathToFileURL(path).href)) as Record<
    string,
    { isSource?: true } | undefined
  >;
  return Object.values(exported).some((one) => one?.isSource);
}

export async function scopeOf(id: string): Promise<Scope> {
  const { scenario, victims, waits } = await labOf(id);
  const clients: ScenarioNode[] = [];
  for (const node of scenario.nodes) if (await isClientKind(node.kind)) clients.push(node);
  return { clients, victims, chartsJobs: waits !== undefined };
}

/** A figure as it is written, and the values that round to it. */
interface Figure {
  text: string;
  least: number;
  most: number;
}

const UNITS: Partial<Record<string, number>> = { s: 1000 };

/** The first figure that a pattern finds. In the pattern, `#` is the number, `@` a unit of time and `&` one of throughput. */
function figure(text: string | undefined, ...patterns: string[]): Figure | undefined {
  for (const pattern of patterns) {
    const source = pattern
      .replace('#', '(?<number>\\d[\\d,]*(?:\\.\\d+)?)')
      .replace('@', '(?<unit>m?s)\\b')
      .replace('&', '(?:req|ok)/s');
    const match = new RegExp(source).exec(text ?? '');
    if (!match) continue;
    // A pattern without a number, such as "no errors", says zero.
    const { number = '0', unit = '' }: Partial<Record<string, string>> = match.groups ?? {};
    const [value, scale] = [Number(number.replaceAll(',', '')), UNITS[unit] ?? 1];
    // Less than half of the last digit, so that neighbouring figures do not touch.
    const rounding = value === 0 ? 0 : 0.499 / 10 ** (number.split('.').at(1)?.length ?? 0);
    return { text: match[0], least: (value - rounding) * scale, most: (value + rounding) * scale };
  }
  return undefined;
}

/** The figures of several cards as one; nothing unless each card has its figure. */
function combined(figures: (Figure | undefined)[], how: 'sum' | 'mean'): Figure | undefined {
  const all = figures.filter((one) => one !== undefined);
  if (all.length === 0 || all.length < figures.length) return undefined;
  const [least, most] = [all.map((one) => one.least), all.map((one) => one.most)];
  const sum = (values: number[]): number => values.reduce((a, b) => a + b);
  const text = all.map((one) => one.text).join(' and ');
  return how === 'sum'
    ? { text, least: sum(least), most: sum(most) }
    : { text, least: Math.min(...least), most: Math.max(...most) };
}

const isOf = (name: string, { id, group }: ScenarioNode): boolean => name === id || name === group;

/** The charts' subtitle says whose requests count, as in "clients + updaters, 4–5 s". */
function asCharted({ charts }: SignalTexts, scope: Scope): Scope {
  const { clients } = scope;
  const [whose] = (charts.throughput ?? '').split(', ');
  if (/^\d+ clients$/.test(whose)) return { ...scope, victims: undefined };
  const names = whose === 'all clients' ? clients.map(({ id }) => id) : whose.split(' + ');
  const areClients = names.every((name) => clients.some((one) => isOf(name, one)));
  return areClients ? { ...scope, victims: names } : scope;
}

/** The cards of the clients that the charts count; none if one of those clients is not drawn. */
function chartedCards({ cards, charts }: SignalTexts, { clients, victims }: Scope): string[] {
  // While the charts are folded away, no subtitle says which of several clients count.
  if (clients.length > 1 && Object.keys(charts).length === 0) return [];
  const charted = clients.filter((one) => victims?.some((name) => isOf(name, one)) ?? true);
  const drawn = cards.filter(({ id }) => charted.some((one) => isOf(id, one)));
  const isComplete = !victims || charted.every((one) => drawn.some(({ id }) => isOf(id, one)));
  return isComplete ? drawn.map(({ text }) => text) : [];
}

/** The narration, without its sentences about other clients than the charts count. */
function chartedNarration({ narration }: SignalTexts, { victims = [] }: Scope): string {
  const whose = /(?:requests?|throughput) from (.+?) (?:timed|fail|failed|was|were|is|are|has|succeeds)\b/;
  const isCharted = (sentence: string): boolean =>
    (whose.exec(sentence)?.[1].split(/ ?, | and /) ?? victims).join() === victims.join();
  return narration.split('. ').filter(isCharted).join('. ');
}

/** The tooltip, if it is about the window that the charts' readings are about. */
function currentReadout({ readout, charts }: SignalTexts): string {
  const window = /^([\d.]+) to ([\d.]+) s (?!,)/.exec(readout);
  return window && new RegExp(`(^| )${window[1]}–${window[2]} s`).test(charts.throughput ?? '')
    ? readout
    : '';
}

/** By the name of a signal, its figure in each place that states it. */
function figuresOf(texts: SignalTexts, scope: Scope): Record<string, Record<string, Figure | undefined>> {
  const { charts } = texts;
  const [cards, narration, readout] = [
    chartedCards(texts, scope),
    chartedNarration(texts, scope),
    currentReadout(texts),
  ];
  const errorRate = (text?: string) => figure(text, '# % errors', 'no errors');
  const queuedAt = / queued at ([\w-]+)/.exec(charts.lesson ?? '')?.[1];
  const [ok, fallback] = [figure(readout, ' ok # &'), figure(readout, 'fallback # &')];
  return {
    throughput: {
      chart: figure(charts.throughput, '\\| # &'),
      cards: combined(
        cards.map((text) => figure(text, '# &')),
        'sum',
      ),
      narration: figure(narration, 'throughput (?:from .+? )?is (?:still )?# &'),
      tooltip: combined(fallback ? [ok, fallback] : [ok], 'sum'),
    },
    'error rate': {
      chart: errorRate(charts.throughput),
      cards: combined(cards.map(errorRate), 'mean'),
      narration: figure(narration, 'error rate was # %'),
      tooltip: figure(readout, 'error rate # %'),
    },
    p99: {
      chart: figure(charts.latency, '\\| # @ p99'),
      narration: scope.chartsJobs
        ? undefined
        : figure(narration, 'p99 latency (?:of .+? )?is (?:still )?# @'),
      tooltip: figure(readout, 'p99 # @'),
    },
    'hit ratio': {
      chart: figure(charts['hit-ratio'], '\\| # %'),
      tooltip: figure(readout, 'hit ratio # %'),
    },
    queue: {
      chart: figure(charts.lesson, '^now[^|]*\\| # requests? queued at'),
      card: figure(texts.cards.find(({ id }) => id === queuedAt)?.text, '# queued'),
    },
    'in flight': {
      chart: figure(charts['in-flight'], '\\| # requests'),
      narration: figure(narration, '# requests? (?:from .+? )?(?:are|has been) in flight'),
    },
  };
}

export function disagreements(texts: SignalTexts, scope: Scope): string[] {
  return Object.entries(figuresOf(texts, asCharted(texts, scope))).flatMap(([name, byPlace]) => {
    const stated = Object.entries(byPlace).flatMap(([place, one]) => (one ? { place, ...one } : []));
    const agree = stated.every((a) => stated.every((b) => a.least <= b.most));
    return agree
      ? []
      : `figures of ${name} differ: ${stated.map(({ place, text }) => `"${text}" (${place})`).join(', ')}`;
  });
}

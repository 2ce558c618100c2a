/** Other names of commands, by command id: the usual terms of the field. */
const ALIASES: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    'view statechart': ['state machine', 'statechart', 'xstate', 'fsm', 'transitions', 'guards'],
    'view space-time': ['sequence diagram', 'space-time', 'spacetime', 'lamport diagram', 'message flow'],
    'view waterfall': ['trace', 'tracing', 'spans'],
    'view log-grid': ['replicated log'],
    'view topology': ['architecture', 'topology'],
    overview: ['default layout'],
    'show controls': ['settings', 'controls', 'knobs', 'configuration', 'parameters', 'options'],
    'show charts': ['latency', 'throughput', 'error rate', 'p99', 'metrics', 'graphs', 'response time'],
    restart: ['start over'],
    sides: ['partition', 'network partition', 'netsplit', 'split brain', 'split the network'],
    spike: ['traffic spike', 'burst'],
    heal: ['recover', 'clear faults'],
    fit: ['show everything'],
    help: ['keys', 'hotkeys'],
    'before and after': ['baseline', 'many seeds', 'comparison'],
    'compare all': ['sweep', 'parameter sweep'],
    'export film': ['film', 'video', 'gif'],
    'save picture': ['svg', 'png'],
    'save data': ['csv'],
  }),
);

/** A shorter query is the beginning of too many names. */
const MIN_QUERY_LENGTH = 3;

/** The beginning of an alias ranks below a title that begins with the query, and above one that only contains it. */
const PREFIX_SCORE = 0.95;

/** 1 if the query is another name of the command, less for the beginning of one, and else 0. */
export function aliasScore(commandId: string, query: string): number {
  const typed = query.toLowerCase();
  if (typed.length < MIN_QUERY_LENGTH) return 0;
  const aliases = ALIASES.get(commandId) ?? [];
  if (aliases.includes(typed)) return 1;
  return aliases.some((alias) => alias.startsWith(typed)) ? PREFIX_SCORE : 0;
}

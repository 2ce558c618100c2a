/** The pages of `docs/reference/`, made from the node kinds themselves. */
import type { AnyNodeKind } from '../../kernel/node/contract';
import type { Condition, ParamSpec } from '../../kernel/shared/params';

export interface Described {
  kind: AnyNodeKind;
  /** The folder of its system. */
  moduleName: string;
  /** The comment at the head of its file. */
  summary: string;
  /** Ids of the labs that have such a node. */
  labs: readonly string[];
}

/** A page that is not about the kinds of one module. */
export interface Page {
  name: string;
  title: string;
  blocks: readonly string[];
}

export const code = (text: string | number | boolean): string => `\`${text}\``;
/** Text in a cell of a table. */
const cell = (text: string): string => text.replaceAll('|', '\\|').replaceAll('<', '&lt;');

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return [];
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [
    [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map((row) => line(row.map(cell)))].join('\n'),
  ];
}

function valuesOf(spec: ParamSpec): string {
  switch (spec.type) {
    case 'number':
      return `${spec.min} to ${spec.max} ${spec.unit}`.trim() + (spec.integer ? ', whole' : '');
    case 'choice':
      return spec.options.map(({ value }) => code(value)).join(', ');
    case 'switch':
      return '`true`, `false`';
    case 'name':
      return 'a name';
    case 'ref':
      return spec.many ? 'nodes or groups' : 'a node or group';
  }
}

function defaultOf(spec: ParamSpec): string {
  if (spec.default !== '') return code(spec.default);
  if (spec.type === 'ref' && spec.defaultsTo) return `the system’s ${code(spec.defaultsTo.kind)}`;
  return spec.type === 'ref' && spec.isOwnGroup ? 'its own group' : 'none';
}

function meaningOf(spec: ParamSpec): string {
  const conditions: readonly Condition[] = [spec.when ?? []].flat();
  const when = conditions.map(({ param, is }) => `${code(param)} is ${is.map(code).join(' or ')}`);
  return [
    spec.help,
    ...(spec.type === 'choice'
      ? spec.options.map(({ value, help }) => `${code(value)}: ${help.replace(/\.$/, '')}.`)
      : []),
    spec.type === 'number' && spec.atLeast && `At least ${code(spec.atLeast.param)}.`,
    spec.type === 'number' && spec.atMost && `At most ${code(spec.atMost.param)}.`,
    when.length > 0 && `Used when ${when.join(' and ')}.`,
    spec.restarts && 'Set at the start only.',
  ]
    .filter(Boolean)
    .join(' ');
}

function section({ kind, summary, labs }: Described): string[] {
  const metrics = Object.entries({ ...kind.metrics, ...kind.runMetrics });
  return [
    `## ${kind.kind}`,
    summary,
    ...(labs.length > 0 ? [`Labs: ${labs.join(', ')}.`] : []),
    ...table(
      ['Parameter', 'Values', 'Default', 'Meaning'],
      Object.entries(kind.params).map(([id, spec]) => [
        code(id),
        valuesOf(spec),
        defaultOf(spec),
        meaningOf(spec),
      ]),
    ),
    ...table(
      ['Group', 'Parameters'],
      Object.entries(kind.groups ?? {}).map(([title, names]) => [title, names.map(code).join(', ')]),
    ),
    ...table(
      ['Action', 'Does'],
      Object.entries(kind.actions ?? {}).map(([id, { help }]) => [code(id), help]),
    ),
    ...table(
      ['Metric', 'Type', 'Meaning'],
      metrics.map(([id, { type, unit, help }]) => [code(id), unit === '' ? type : `${type}, ${unit}`, help]),
    ),
  ];
}

const INTRO = [
  '## Kinds and parameters',
  'Each node of a [scenario](file-formats.md) has a `kind`, and may set the parameters of that kind in `params`. The page shows parameters as settings. An action is given as an input: `5s do <node> <action>`. [Components](components.md) says which kinds fit together.',
];

export const MADE = 'This page is made from the code.';

/** The text of each page, by the name of its file. */
export function referencePages(all: readonly Described[], others: readonly Page[]): Map<string, string> {
  const modules = [...new Set(all.map(({ moduleName }) => moduleName))];
  const index = table(
    ['Kind', 'Title', 'System'],
    all.map(({ kind, moduleName }) => [
      `[${code(kind.kind)}](${moduleName}.md#${kind.kind})`,
      kind.title,
      moduleName,
    ]),
  );
  const pages = modules.map((moduleName): [string, string[]] => [
    `${moduleName}.md`,
    [
      `# Kinds: ${moduleName}`,
      `${MADE} [All kinds](README.md).`,
      ...all.filter((one) => one.moduleName === moduleName).flatMap(section),
    ],
  ]);
  for (const { name, title, blocks } of others) pages.push([name, [`# ${title}`, MADE, ...blocks]]);
  const contents = [
    '# Fields and parameters',
    'These pages are made from the code. `npx vitest run src/labs/reference -u` writes them again.',
    others.map(({ name, title }) => `- [${title}](${name})`).join('\n'),
  ];
  pages.push(['README.md', [...contents, ...INTRO, ...index]]);
  return new Map(pages.map(([name, blocks]) => [name, `${blocks.join('\n\n')}\n`]));
}

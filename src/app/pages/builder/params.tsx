/** The parameters of the selected card: the main ones, and a searchable list of the others. */
import { useState } from 'react';
import { groupOf, nodesCalled, type DrawnCard } from '../../../scenario/cards/cards';
import { setParam } from '../../../builder/edits';
import { specOf, valuesOf } from '../../../builder/kinds';
import { isFree, type Limits } from '../../../builder/limits';
import { OF_WHOLE_CARD, partOf, unitOf } from '../../../scenario/cards/palette';
import { adviceOn, conditionsOf, isRelevant, type ParamSpec } from '../../../kernel/shared/params';
import type { ScenarioNode } from '../../../scenario/system/types';
import { Button } from '../../../ui/button';
import { useBuilder } from './context';
import { Field } from './fields';
import { guessMarkOf } from './guess-mark';
import { kinds } from '../../state/kinds';
import styles from './settings.module.css';

/** For a kind that is not in the palette, this many of its first parameters count as the main ones. */
const MAIN_PARAM_COUNT = 4;

interface Setting {
  node: ScenarioNode;
  param: string;
  spec: ParamSpec;
  /** Its index among the main settings, or −1. */
  rank: number;
  group: string;
}

/** The settings that currently have an effect. References with a port are left out, because they are drawn as links. */
function settingsOf(node: ScenarioNode, limits: Limits | undefined, heading: string | null): Setting[] {
  const { params, groups = {} } = specOf(kinds, node);
  const all = Object.entries(params).filter(
    ([, spec]) => isRelevant(spec, valuesOf(kinds, node)) && !(spec.type === 'ref' && spec.port),
  );
  const mainParams =
    partOf(node)?.main ??
    all
      .filter(([, { type }]) => type !== 'ref')
      .slice(0, MAIN_PARAM_COUNT)
      .map(([param]) => param);
  return all
    .map(([param, spec]) => {
      const declaredGroup = Object.entries(groups).find(([, names]) => names.includes(param))?.[0];
      const controllingSpec = params[conditionsOf(spec)[0]?.param ?? ''];
      const group =
        heading ??
        declaredGroup ??
        (controllingSpec?.type === 'switch' && mainParams.some((one) => params[one] === controllingSpec)
          ? controllingSpec.title
          : 'General');
      // Next to the number of servers, "Workers" alone could be mistaken for that number.
      const title = param === 'workers' ? `${spec.title} per ${unitOf(partOf(node))[0]}` : spec.title;
      return { node, param, spec: { ...spec, title }, rank: mainParams.indexOf(param), group };
    })
    .filter(
      ({ param, spec, rank }) =>
        isFree(limits, node, param) ||
        (rank >= 0 && spec.type === 'number' && node.params?.[param] !== undefined),
    );
}

/** The main parameters of a card, and the rest behind one button. */
export function Params({ card }: { card: DrawnCard }) {
  const { limits } = useBuilder();
  const [search, setSearch] = useState<string | null>(null);
  const firstOfEachKind = [...card.members, ...card.nodes].filter(
    (node, i, all) => all.findIndex(({ kind }) => kind === node.kind) === i,
  );
  const settingsByKind = firstOfEachKind.map((node, i) =>
    settingsOf(node, limits, i > 0 ? (partOf(node) ?? specOf(kinds, node)).title : null).filter(
      ({ param }) => i === 0 || !OF_WHOLE_CARD.includes(param),
    ),
  );
  const keyOf = ({ node, param }: Setting): string => `${node.kind} ${param}`;
  // Guessed values are listed with the main settings, and stay there after they are confirmed.
  const [guessed] = useState(() =>
    card.nodes.flatMap(({ kind, guessed = [] }) => guessed.map((param) => `${kind} ${param}`)),
  );
  const nonMain = settingsByKind.flat().filter(({ rank }) => rank < 0);
  const advanced = nonMain.filter((one) => !guessed.includes(keyOf(one)));
  const main = [
    ...settingsByKind.flatMap((some) => some.filter(({ rank }) => rank >= 0).sort((a, b) => a.rank - b.rank)),
    ...nonMain.filter((one) => !advanced.includes(one)),
  ];
  const query = search?.trim().toLowerCase() ?? '';
  const matches = (query ? settingsByKind.flat() : advanced).filter(({ param, spec, group }) =>
    `${param} ${spec.title} ${spec.help} ${group}`.toLowerCase().includes(query),
  );
  return (
    <section>
      {main.map((one) => (
        <Param key={keyOf(one)} {...one} />
      ))}
      {advanced.length > 0 && (
        <Button
          aria-expanded={search !== null}
          onClick={({ currentTarget }) => {
            setSearch(search === null ? '' : null);
            requestAnimationFrame(() => {
              currentTarget.scrollIntoView({ block: 'center' });
            });
          }}
        >
          {search === null ? `More settings (${advanced.length})` : 'Fewer settings'}
        </Button>
      )}
      {search !== null && (
        <>
          <span className={styles.field}>
            <input
              type="search"
              aria-label="Find a setting"
              placeholder="Find a setting"
              value={search}
              onChange={({ target }) => {
                setSearch(target.value);
              }}
            />
          </span>
          {[...new Set(matches.map(({ group }) => group))].map((title, _i, titles) => (
            <details key={title} open={query !== '' || titles.length === 1}>
              <summary>{title}</summary>
              {matches
                .filter(({ group }) => group === title)
                .map((one) => (
                  <Param key={keyOf(one)} {...one} showsHelp />
                ))}
            </details>
          ))}
          {matches.length === 0 && <p>No setting has these words.</p>}
        </>
      )}
    </section>
  );
}

function Param({ node, param, spec, showsHelp }: Setting & { showsHelp?: boolean }) {
  const builder = useBuilder();
  const { scenario, limits, apply } = builder;
  const values = valuesOf(kinds, node);
  const value = values[param] ?? spec.default;
  if (!isFree(limits, node, param)) {
    return (
      <div className={styles.row} title="Fixed in this challenge">
        <span>{spec.title}</span>{' '}
        <b>
          {value.toLocaleString('en')} {spec.type === 'number' && spec.unit}
        </b>
      </div>
    );
  }
  const differingNode = nodesCalled(scenario, groupOf(node)).find(
    (one) => one.kind === node.kind && valuesOf(kinds, one)[param] !== value,
  );
  const differenceNote =
    differingNode &&
    `${differingNode.id} has ${String(valuesOf(kinds, differingNode)[param]) || 'none'}. A new value holds for all.`;
  const note =
    differenceNote ??
    adviceOn(spec, value, values)[0] ??
    (showsHelp || param === 'keys' ? spec.help : undefined);
  return (
    <Field
      guess={guessMarkOf(builder, groupOf(node), param, spec.type === 'number' && value !== 0)}
      param={param}
      spec={spec}
      value={value}
      note={note}
      set={(to) => apply(setParam(kinds, scenario, groupOf(node), param, to))}
    />
  );
}

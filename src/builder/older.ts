/** Settings that the palette has and an older drawing lacks. The drawing runs as before until its owner agrees. */
import type { Scenario } from '../scenario/system/types';
import { cardOf, cardsOf, changed, nodesCalled, type DrawnCard } from '../scenario/cards/cards';
import { forMe, type Finding } from './finding';
import { namedIn, specOf, valuesOf, withParams, type Kinds } from './kinds';
import { drawnLinks } from './links';
import { NEWER, type Newer } from '../scenario/cards/newer';
import { isEitherWay } from '../scenario/cards/in-challenge';
import { CAPS, describeZoneBlindness } from '../scenario/model/warnings/caps';
import { settle } from './settle';

/** What would go wrong at a card without the setting; nothing where the setting would not matter. */
type Impact = (kinds: Kinds, scenario: Scenario, card: DrawnCard) => string | false | undefined;

/** The first group of several servers that a card sends to. Behind a router, only the router sees the servers. */
function groupBehind(kinds: Kinds, scenario: Scenario, name: string): string | undefined {
  return drawnLinks(kinds, scenario).find(
    ({ from, to, type }) => from === name && type !== 'own' && nodesCalled(scenario, to).length > 1,
  )?.to;
}

const capReached =
  (param: keyof typeof CAPS): Impact =>
  (kinds, { nodes }, { name, members: [first] }) => {
    const sources = nodes.filter((node) => specOf(kinds, node).isSource).map((node) => valuesOf(kinds, node));
    const says = CAPS[param](valuesOf(kinds, first), sources);
    return says && `{${name}} ${says}.`;
  };

const IMPACTS: Readonly<Record<Newer, Impact>> = {
  warmsAll: capReached('warmsAll'),
  shipEntries: capReached('shipEntries'),
  applyTimeMs: capReached('applyTimeMs'),
  zoneAware: (kinds, _scenario, { name, members }) => {
    const says = describeZoneBlindness(valuesOf(kinds, members[0]), members);
    return says && `{${name}} ${says}.`;
  },
  skipsDead: (kinds, scenario, { name, front }) => {
    const copies = namedIn(kinds, front, 'replicas').find((one) => nodesCalled(scenario, one).length > 1);
    if (copies)
      return `When a replica of {${cardOf(scenario, copies)?.name ?? ''}} dies, reads would still go to it.`;
    const group = groupBehind(kinds, scenario, name);
    return group && `When a server of {${group}} dies, {${name}} would keep calling it.`;
  },
  outlivesWitness: (kinds, _scenario, { name, members: [first] }) =>
    valuesOf(kinds, first).witness !== '' &&
    `While its managed service is down, {${name}} would accept no writes.`,
  spread: (kinds, scenario, { name, front }) => {
    const group = front.part === 'cdn' && groupBehind(kinds, scenario, name);
    return group && `{${name}} would send everything to one server of {${group}}.`;
  },
  returnsAtOnce: (kinds, scenario, { name }) => {
    const group = groupBehind(kinds, scenario, name);
    return group && `When a server of {${group}} is killed, {${name}} would hold its messages back.`;
  },
  dropsCancelled: (kinds, scenario, { name }) => {
    const caller = drawnLinks(kinds, scenario).find(({ from, to }) =>
      cardOf(scenario, from)?.nodes.some(
        ({ params }) =>
          to === name && (params?.downstreamCancels === true || params?.timeoutCancels === true),
      ),
    )?.from;
    return caller && `{${caller}} cancels late work, but {${name}} would ignore that.`;
  },
};

/** A node that names a setting has chosen its value. */
function lacksOf(kinds: Kinds, scenario: Scenario, card: DrawnCard, isChallenge: boolean) {
  return (Object.keys(NEWER) as Newer[]).flatMap((param) => {
    const nodes = card.nodes.filter(
      (node) =>
        param in specOf(kinds, node).params &&
        node.params?.[param] === undefined &&
        (!isChallenge || isEitherWay(node.kind, param)),
    );
    const says = card.part && nodes.length > 0 && IMPACTS[param](kinds, scenario, card);
    return says ? [{ param, nodes, says, title: specOf(kinds, nodes[0]).params[param].title }] : [];
  });
}

/** One press fixes all cards. A challenge allows only some of the settings. */
export function olderSettings(
  kinds: Kinds,
  scenario: Scenario,
  card: DrawnCard,
  isChallenge = false,
): Omit<Finding, 'about'> | false {
  const own = lacksOf(kinds, scenario, card, isChallenge).at(0);
  if (!own) return false;
  const all = cardsOf(scenario).flatMap((one) => lacksOf(kinds, scenario, one, isChallenge));
  const next = all.reduce(
    (now, { param, nodes }) => changed(now, nodes, (node) => withParams(node, { [param]: NEWER[param] })),
    scenario,
  );
  const titles = [...new Set([own, ...all].map(({ title }) => `“${title}”`))];
  return {
    says: own.says,
    hint: `Set ${titles.join(' and ')}, as new components have it.`,
    fixes: forMe(settle(kinds, scenario, next)),
  };
}

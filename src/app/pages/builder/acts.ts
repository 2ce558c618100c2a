/** The editing actions of the builder that pointer and keyboard share: add, paste, move, link and delete cards. */
import { add } from '../../../builder/add';
import { cardOf, cardsOf, type DrawnCard } from '../../../builder/cards';
import { connect, disconnect, hostFor, linkProblem, portFor } from '../../../builder/connect';
import { paste } from '../../../builder/copying';
import { remove } from '../../../builder/edits';
import { arranged, lanesOf, placed, type Spot } from '../../../builder/lanes';
import { drawnLinks, type DrawnLink } from '../../../builder/links';
import type { Edit } from '../../../builder/settle';
import type { Scenario } from '../../../scenario/types';
import type { Point } from '../../diagram/canvas/geometry';
import { atCard, attempt, select, useDoing, useShown, type Desk } from './desk';
import { kinds } from '../../state/kinds';
import { spotAt } from './layout';

/** A link that is dropped within this many pixels of a card connects to it. */
const REACH = 18;

/** The lane and row in which a card that is dropped at `point` would be placed. */
export function spotOf(point: Point | null): Spot | undefined {
  const { picture } = useShown.getState();
  return point && picture ? spotAt(picture.layout, point).spot : undefined;
}

export function cardAt(point: Point | null): DrawnCard | undefined {
  const isNear = (at: number, begin: number, size: number): boolean =>
    at > begin - REACH && at < begin + size + REACH;
  const cards = useShown.getState().picture?.layout.cards;
  return cards?.find(
    ({ x, y, width, height }) => point && isNear(point.x, x, width) && isNear(point.y, y, height),
  )?.card;
}

export function reveal(name: string): void {
  atCard(name, (button) => {
    button.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
}

export function focusCard(name: string | undefined): void {
  if (name !== undefined)
    atCard(name, (button) => {
      button.focus();
    });
}

function addCards(desk: Desk, edit: Edit): void {
  if (!attempt(desk, edit) || !edit.ok) return;
  const names = cardsOf(edit.value)
    .map(({ name }) => name)
    .filter((name) => !cardOf(desk.scenario, name));
  select(...(desk.isTight ? [] : names));
  reveal(names[0] ?? '');
  // Shortcuts act on the focused card, so the focus moves to the new one.
  if (document.activeElement?.closest('[data-card]')) focusCard(names[0]);
}

export function addPart(desk: Desk, id: string, spot?: Spot): void {
  addCards(desk, add(kinds, desk.scenario, id, undefined, undefined, spot));
}

export function pasteParts(desk: Desk, copied: Scenario): void {
  addCards(desk, paste(kinds, desk.scenario, copied));
}

export function moveCard(desk: Desk, name: string, spot: Spot): void {
  attempt(desk, { ok: true, value: arranged(desk.scenario, placed(lanesOf(desk.scenario), name, spot)) });
}

type Linking = NonNullable<ReturnType<typeof useDoing.getState>['linking']>;

/** Whether the link that is being drawn may connect to the card `other`. */
export function fits(scenario: Scenario, { card, port }: Linking, other: DrawnCard): boolean {
  const begun = cardOf(scenario, card);
  if (!begun) return false;
  if (port === null)
    return linkProblem(kinds, scenario, other, portFor(kinds, scenario, other, begun), begun) === null;
  return linkProblem(kinds, scenario, begun, port, other) === null;
}

/** A warning, if completing the link at `other` would merge two cards into one. */
export function joinWords(scenario: Scenario, linking: Linking, other: DrawnCard): string | undefined {
  const begun = cardOf(scenario, linking.card);
  if (!begun || linking.port?.startsWith('.')) return undefined;
  const [from, to] = linking.port === null ? [other, begun] : [begun, other];
  const host = hostFor(kinds, scenario, from, to);
  return host && fits(scenario, linking, other)
    ? `${to.name} would join ${host.name}: one card with ${host.count + to.count} servers.`
    : undefined;
}

/**
 * Completes the link at the card `name`, or cancels it. If it began at the wrong port of a service, the right port is
 * used.
 */
export function endLink(desk: Desk, name: string | undefined): void {
  const { linking } = useDoing.getState();
  useDoing.setState({ linking: null });
  if (!linking || name === undefined || name === linking.card) return;
  const [from, to] = linking.port === null ? [name, linking.card] : [linking.card, name];
  attempt(desk, connect(kinds, desk.scenario, from, linking.port?.startsWith('.') ? linking.port : null, to));
}

/** Finds the selected link in the scenario. An edit may have moved it to another port since it was selected. */
export function linkIn(
  scenario: Scenario,
  chosen: Pick<DrawnLink, 'from' | 'port' | 'to'> | null,
): DrawnLink | undefined {
  const between = drawnLinks(kinds, scenario).filter(
    ({ from, to }) => from === chosen?.from && to === chosen.to,
  );
  return between.find(({ port }) => port === chosen?.port) ?? between[0];
}

export function removeSelected(desk: Desk): void {
  const { cards, link: chosen } = useDoing.getState();
  const link = linkIn(desk.scenario, chosen);
  if (!link && cards.length === 0) return;
  if (!attempt(desk, link ? disconnect(kinds, desk.scenario, link) : remove(kinds, desk.scenario, cards)))
    return;
  select();
  document.querySelector<HTMLElement>('[data-canvas]')?.focus();
}

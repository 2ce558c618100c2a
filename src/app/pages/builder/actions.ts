/** The editing actions of the builder that pointer and keyboard share: add, paste, move, link and delete cards. */
import { add } from '../../../builder/add';
import { cardOf, cardsOf, type DrawnCard } from '../../../scenario/cards/cards';
import { connect, disconnect, hostFor, linkProblem, portFor } from '../../../builder/connect';
import { paste } from '../../../builder/copying';
import { remove } from '../../../builder/edits';
import { withPaletteGuesses } from '../../../builder/guesses';
import { arranged, lanesOf, placed, type Spot } from '../../../builder/lanes';
import { drawnLinks, type DrawnLink } from '../../../builder/links';
import type { Edit } from '../../../builder/settle';
import type { Scenario } from '../../../scenario/system/types';
import type { Point } from '../../../drawing/geometry';
import {
  withCardButton,
  tryEdit,
  select,
  useInteraction,
  useMountedCanvas,
  type BuilderApi,
} from './context';
import { kinds } from '../../state/kinds';
import { spotAt } from './layout';

/** A link that is dropped within this many pixels of a card connects to it. */
const SNAP_DISTANCE_PX = 18;

/** The lane and row in which a card that is dropped at `point` would be placed. */
export function dropSpotAt(point: Point | null): Spot | undefined {
  const { mounted } = useMountedCanvas.getState();
  return point && mounted ? spotAt(mounted.layout, point).spot : undefined;
}

export function cardAt(point: Point | null): DrawnCard | undefined {
  const isNear = (at: number, begin: number, size: number): boolean =>
    at > begin - SNAP_DISTANCE_PX && at < begin + size + SNAP_DISTANCE_PX;
  const cards = useMountedCanvas.getState().mounted?.layout.cards;
  return cards?.find(
    ({ x, y, width, height }) => point && isNear(point.x, x, width) && isNear(point.y, y, height),
  )?.card;
}

export function scrollToCard(name: string): void {
  withCardButton(name, (button) => {
    button.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
}

export function focusCard(name: string | undefined): void {
  if (name !== undefined)
    withCardButton(name, (button) => {
      button.focus();
    });
}

function addCards(builder: BuilderApi, edit: Edit): void {
  if (!tryEdit(builder, edit) || !edit.ok) return;
  const names = cardsOf(edit.value)
    .map(({ name }) => name)
    .filter((name) => !cardOf(builder.scenario, name));
  select(...(builder.isCramped ? [] : names));
  scrollToCard(names[0] ?? '');
  // Shortcuts act on the focused card, so the focus moves to the new one.
  if (document.activeElement?.closest('[data-card]')) focusCard(names[0]);
}

/** The values of new components are guesses, except in a challenge, whose values are facts. */
export const withNewGuesses = ({ scenario, limits }: BuilderApi, edit: Edit): Edit =>
  limits ? edit : withPaletteGuesses(kinds, scenario, edit);

export function addComponent(builder: BuilderApi, id: string, spot?: Spot): void {
  addCards(builder, withNewGuesses(builder, add(kinds, builder.scenario, id, undefined, undefined, spot)));
}

export function pasteComponents(builder: BuilderApi, copied: Scenario): void {
  addCards(builder, paste(kinds, builder.scenario, copied));
}

export function moveCard(builder: BuilderApi, name: string, spot: Spot): void {
  tryEdit(builder, {
    ok: true,
    value: arranged(builder.scenario, placed(lanesOf(builder.scenario), name, spot)),
  });
}

type PendingLink = NonNullable<ReturnType<typeof useInteraction.getState>['linking']>;

/** Whether the link that is being drawn may connect to the card `other`. */
export function canLinkTo(scenario: Scenario, { card, port }: PendingLink, other: DrawnCard): boolean {
  const origin = cardOf(scenario, card);
  if (!origin) return false;
  if (port === null)
    return linkProblem(kinds, scenario, other, portFor(kinds, scenario, other, origin), origin) === null;
  return linkProblem(kinds, scenario, origin, port, other) === null;
}

/** A warning, if completing the link at `other` would merge two cards into one. */
export function mergeWarning(scenario: Scenario, linking: PendingLink, other: DrawnCard): string | undefined {
  const origin = cardOf(scenario, linking.card);
  if (!origin || linking.port?.startsWith('.')) return undefined;
  const [from, to] = linking.port === null ? [other, origin] : [origin, other];
  const host = hostFor(kinds, scenario, from, to);
  return host && canLinkTo(scenario, linking, other)
    ? `${to.name} would join ${host.name}: one card with ${host.count + to.count} servers.`
    : undefined;
}

/**
 * Completes the link at the card `name`, or cancels it. If it began at the wrong port of a service, the right port is
 * used.
 */
export function completeLink(builder: BuilderApi, name: string | undefined): void {
  const { linking } = useInteraction.getState();
  useInteraction.setState({ linking: null });
  if (!linking || name === undefined || name === linking.card) return;
  const [from, to] = linking.port === null ? [name, linking.card] : [linking.card, name];
  tryEdit(
    builder,
    connect(kinds, builder.scenario, from, linking.port?.startsWith('.') ? linking.port : null, to),
  );
}

/** Finds the selected link in the scenario. An edit may have moved it to another port since it was selected. */
export function findSelectedLink(
  scenario: Scenario,
  selectedLink: Pick<DrawnLink, 'from' | 'port' | 'to'> | null,
): DrawnLink | undefined {
  const linksBetween = drawnLinks(kinds, scenario).filter(
    ({ from, to }) => from === selectedLink?.from && to === selectedLink.to,
  );
  return linksBetween.find(({ port }) => port === selectedLink?.port) ?? linksBetween[0];
}

export function removeSelected(builder: BuilderApi): void {
  const { cards, link: selectedLink } = useInteraction.getState();
  const link = findSelectedLink(builder.scenario, selectedLink);
  if (!link && cards.length === 0) return;
  if (
    !tryEdit(
      builder,
      link ? disconnect(kinds, builder.scenario, link) : remove(kinds, builder.scenario, cards),
    )
  )
    return;
  select();
  document.querySelector<HTMLElement>('[data-canvas]')?.focus();
}

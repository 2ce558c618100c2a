/** The warnings about an own system, with the names of its drawing. The command line keeps the addresses of the file. */
import { cardsOf, groupOf, type DrawnCard } from '../../builder/cards';
import { unitOf } from '../../builder/palette';
import type { Model } from '../../kernel/model';
import { lacksOf } from '../../scenario/lacks';
import type { Scenario } from '../../scenario/types';

/** The panel of a card has the settings of all its nodes, so its name is their address. */
function withCardName(says: string, { name, nodes, members, part }: DrawnCard): string {
  const hidden = nodes.map(groupOf).filter((group) => group !== name);
  return says.replace(/([\w-]+)(?:\.(\w+))?/g, (whole, word: string, param?: string) => {
    if (!hidden.includes(word)) return whole;
    if (param === undefined) return name;
    const isTwice = word === groupOf(members[0]) && says.includes(`${name}.${param} `);
    return isTwice ? `the same setting of its ${unitOf(part)[1]}` : `${name}.${param}`;
  });
}

export function warningsOf(
  scenario: Scenario,
  model: Model,
  inputs?: Parameters<typeof lacksOf>[1],
): string[] {
  return [...new Set(lacksOf(model, inputs).map((says) => cardsOf(scenario).reduce(withCardName, says)))];
}

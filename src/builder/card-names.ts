import type { Scenario } from '../scenario/types';
import { cardsOf, groupOf, type DrawnCard } from './cards';
import { unitOf } from './palette';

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

/** Puts the name of a card in place of groups that nobody drew, such as `db-replicas`. */
export const withCardNames = (scenario: Pick<Scenario, 'nodes'>, says: string): string =>
  cardsOf(scenario).reduce(withCardName, says);

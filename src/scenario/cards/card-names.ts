import type { Scenario } from '../system/types';
import { cardsOf, groupOf, type DrawnCard } from './cards';
import { unitOf } from './palette';

/** The panel of a card has the settings of all its nodes, so its name is their address. */
function withCardName(says: string, { name, nodes, members, part }: DrawnCard): string {
  const hidden = nodes.map(groupOf).filter((group) => group !== name);
  return says.replace(/([\w-]+)(?:\.(\w+))?/g, (whole, word: string, param?: string, at = 0) => {
    if (!hidden.includes(word)) return whole;
    // A file may call a group `copy`, which is also a word of the sentence. The builder's names have a dash.
    if (param === undefined) return word.includes('-') || says[Number(at) - 1] === '{' ? name : whole;
    const isTwice = word === groupOf(members[0]) && says.includes(`${name}.${param} `);
    return isTwice ? `the same setting of its ${unitOf(part)[1]}` : `${name}.${param}`;
  });
}

/** Puts the name of a card in place of groups that nobody drew, such as `db-replicas`. */
export const withCardNames = (scenario: Pick<Scenario, 'nodes'>, says: string): string =>
  cardsOf(scenario).reduce(withCardName, says);

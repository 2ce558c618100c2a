/**
 * The warnings about a user-built system, with the card names of its diagram. The command line keeps the file's ids.
 */
import { withCardNames } from '../../scenario/cards/card-names';
import type { Model } from '../../kernel/model';
import { lacksOf } from '../../scenario/model/warnings/lacks';
import type { Scenario } from '../../scenario/system/types';

export function warningsOf(
  scenario: Scenario,
  model: Model,
  inputs?: Parameters<typeof lacksOf>[1],
): string[] {
  return [...new Set(lacksOf(model, inputs).map((says) => withCardNames(scenario, says)))];
}

/** The warnings about an own system, with the names of its drawing. The command line keeps the addresses of the file. */
import { withCardNames } from '../../builder/card-names';
import type { Model } from '../../kernel/model';
import { lacksOf } from '../../scenario/lacks';
import type { Scenario } from '../../scenario/types';

export function warningsOf(
  scenario: Scenario,
  model: Model,
  inputs?: Parameters<typeof lacksOf>[1],
): string[] {
  return [...new Set(lacksOf(model, inputs).map((says) => withCardNames(scenario, says)))];
}

/** The programs of a scenario, and the nodes that run them. */
import { isLongerThan, MAIN, MOST_CODE_BYTES, MOST_GUESTS } from '../../nodes/own-code/guest/program';
import type { Path } from '../../patterns/reading/json';
import type { Catalogue } from './catalogue';
import type { Program, Scenario, ScenarioNode } from '../system/types';

export function programOf(
  { programs = {} }: Scenario,
  { program = MAIN }: ScenarioNode,
): Program | undefined {
  return Object.hasOwn(programs, program) ? programs[program] : undefined;
}

/** The first reason why the programs cannot start, or null. A syntax error is none: the node that has it tells it. */
export function programMistake(
  catalogue: Catalogue,
  scenario: Scenario,
): { says: string; path: Path } | null {
  let guests = 0;
  for (const [index, node] of scenario.nodes.entries()) {
    const { id, kind, program: name = MAIN } = node;
    const path = ['nodes', index];
    if (!catalogue.kind(kind)?.runsProgram) {
      if (node.program === undefined) continue;
      return { says: `${id} is a ${kind}, which runs no program: leave it out.`, path };
    }
    const program = programOf(scenario, node);
    if (!program) return { says: `${id} runs the program ${name}: add it to programs.`, path };
    if (isLongerThan(program.source, MOST_CODE_BYTES))
      return { says: `The code of ${id} has more than 1 MB: make it shorter.`, path: ['programs', name] };
    if (++guests > MOST_GUESTS)
      return { says: `At most ${MOST_GUESTS} nodes can run a program: use fewer.`, path };
  }
  return null;
}

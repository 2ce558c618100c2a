/** Dispatches the read-only requests about one run. */
import type { Answer, RequestMessage, RequestType } from '../protocol/messages';
import { PARTS } from './parts';
import { nodeIn, Refused } from './refused';
import { momentFacts, scenarioWith } from './sharing';
import type { ShownRun } from './shown-run';

export function answerAbout(
  run: ShownRun,
  message: RequestMessage,
): Answer<RequestType> | Promise<Answer<RequestType>> {
  const { session } = run;
  switch (message.type) {
    case 'inspect':
      return PARTS.inspecting.code.inspectNode(session.sim, nodeIn(run, message.node), session.playheadUs);
    case 'operations':
      return PARTS.operations.code.operationsAt(session, message);
    case 'message':
    case 'trace':
    case 'why':
    case 'replay':
    case 'journeys':
    case 'spaceTime':
    case 'shiviz':
      return PARTS.lookingBack.code.lookBack(session, message);
    case 'typedAct':
      return PARTS.typedAct.code.typedAct(session, message.text);
    case 'lacks':
      return PARTS.lacks.code.warningsOf(session.spec.scenario, session.model, session.branch.inputs);
    case 'failing':
      return PARTS.failing.code.whyFailing(session, session.playheadUs, session.spec.scenario);
    case 'holds':
      return message.claims.map((facts) => facts.every((fact) => PARTS.facts.code.holds(session, fact)));
    case 'moment':
      return momentFacts(run);
    case 'scenario':
      return scenarioWith(run, message.knobs);
    default:
      throw new Refused(`There is no request called ${message.type}.`);
  }
}

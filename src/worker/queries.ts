/** Dispatches the read-only requests about one run. */
import type { ResponseOf, RequestMessage, RequestType } from '../protocol/messages';
import { MODULES } from './parts';
import { requireNode, Rejected } from './rejected';
import { momentFacts, scenarioWith } from './sharing';
import type { HostedRun } from './hosted-run';

export function handleQuery(
  run: HostedRun,
  message: RequestMessage,
): ResponseOf<RequestType> | Promise<ResponseOf<RequestType>> {
  const { session } = run;
  switch (message.type) {
    case 'inspect':
      return MODULES.inspecting.code.inspectNode(
        session.sim,
        requireNode(run, message.node),
        session.playheadUs,
        message.operations,
      );
    case 'defaultMachines':
      return MODULES.inspecting.code.defaultMachines(session);
    case 'operations':
      return MODULES.operations.code.operationsAt(session, message);
    case 'message':
    case 'trace':
    case 'why':
    case 'replay':
    case 'followRequest':
    case 'journeys':
    case 'spaceTime':
    case 'shiviz':
      return MODULES.traceQueries.code.handleTraceQuery(session, message);
    case 'codeEvent':
    case 'codeCounts':
    case 'codeNext':
      return MODULES.code.code.handleCodeQuery(session, message);
    case 'typedAct':
      return MODULES.typedAct.code.parseTypedAction(session, message.text);
    case 'lacks':
      return MODULES.lacks.code.warningsOf(session.spec.scenario, session.model, session.branch.inputs);
    case 'failing':
      return MODULES.failing.code.describeOngoingFailures(session, session.playheadUs, session.spec.scenario);
    case 'holds':
      return message.claims.map((facts) =>
        facts.every((fact) => MODULES.facts.code.factHolds(session, fact)),
      );
    case 'moment':
      return momentFacts(run);
    case 'scenario':
      return scenarioWith(run, message.knobs);
    default:
      throw new Rejected(`There is no request called ${message.type}.`);
  }
}

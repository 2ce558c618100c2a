// @quick
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import { nextState } from '../machine/index';
import { compiledCoordinator, coordinatorMachine, type CoordinatorEvent } from './coordinator-machine';
import { compiledParticipant, participantMachine, type ParticipantEvent } from './participant-machine';

const fact = fc.boolean();
const type = <T extends string>(name: T) => fc.constant(name);

const toCoordinator: fc.Arbitrary<CoordinatorEvent> = fc.oneof(
  fc.record({ type: type('votedYes'), canCommit: fact, threePhase: fact }),
  fc.record({ type: type('votedNo'), presumed: fact }),
  fc.record({ type: type('noVote'), presumed: fact }),
  fc.record({ type: type('ready'), isLast: fact }),
  fc.record({ type: type('written') }),
  fc.record({ type: type('acknowledged'), isLast: fact }),
  fc.record({ type: type('unanswered') }),
  fc.record({ type: type('heardCommit') }),
  fc.record({ type: type('heardAbort'), presumed: fact }),
  fc.record({ type: type('heardLost'), isLast: fact }),
);
const toParticipant: fc.Arbitrary<ParticipantEvent> = fc.oneof(
  fc.record({ type: type('worked'), canCommit: fact }),
  fc.record({ type: type('written') }),
  fc.record({ type: type('heardPreCommit'), lost: fact }),
  fc.record({ type: type('heardCommit') }),
  fc.record({ type: type('heardAbort'), presumed: fact }),
  fc.record({ type: type('asked') }),
  fc.record({ type: type('silence'), mayLead: fact, sawPreCommit: fact }),
  fc.record({ type: type('givesUp') }),
);

describe('the machines', () => {
  it("[MA1] the coordinator's table follows XState's transition over every path", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom('asking' as const, 'finding' as const, 'committed' as const),
        fc.array(toCoordinator, { maxLength: 30, size: 'max' }),
        (start, path) => {
          let snapshot = coordinatorMachine.resolveState({ value: start });
          let mode: keyof typeof coordinatorMachine.states = start;
          for (const event of path) {
            [snapshot] = transition(coordinatorMachine, snapshot, event);
            mode = nextState(compiledCoordinator, mode, event).to;
            expect(mode).toBe(snapshot.value);
          }
        },
      ),
    );
  });

  it("[MA1] the participant's table follows XState's transition over every path", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom('working' as const, 'prepared' as const, 'leading' as const),
        fc.array(toParticipant, { maxLength: 30, size: 'max' }),
        (start, path) => {
          let snapshot = participantMachine.resolveState({ value: start });
          let mode: keyof typeof participantMachine.states = start;
          for (const event of path) {
            [snapshot] = transition(participantMachine, snapshot, event);
            mode = nextState(compiledParticipant, mode, event).to;
            expect(mode).toBe(snapshot.value);
          }
        },
      ),
    );
  });

  it('lead out of doubt only by a decision, by taking over, or by the mistake of giving up', () => {
    const out = compiledParticipant.chart.edges.filter(({ from, to }) => from === 'prepared' && to !== from);
    expect(new Set(out.map(({ event }) => event))).toEqual(
      new Set(['heardCommit', 'heardAbort', 'heardPreCommit', 'silence', 'givesUp']),
    );
    expect(out.find(({ event }) => event === 'silence')?.guard).toBe('mayLead');
  });
});

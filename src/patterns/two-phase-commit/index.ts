/**
 * Atomic commit: one decision for all participants, in two or three phases; and the locks that are held until then.
 */
export {
  answerOfUnknown,
  beginCoordination,
  coordinate,
  decisionOf,
  recoverCoordination,
  votesNeeded,
  type Coordination,
  type CoordinatorResult,
  type CoordinatorInput,
  type InputResult,
} from './coordinator';
export { compiledCoordinator, type CoordinatorStateName } from './coordinator-machine';
export { lock, unlock, type Lock, type Locks } from './locks';
export {
  hasEnded,
  isInDoubt,
  meetTransaction,
  recoverParticipation,
  takePart,
  type Participation,
  type ParticipantResult,
  type ParticipantInput,
} from './participant';
export { compiledParticipant, type ParticipantStateName } from './participant-machine';
export {
  beginnerOf,
  COORDINATOR,
  countOf,
  numberBegunBy,
  twoPhase,
  type CommitEffect,
  type CommitMessage,
  type CommitRecord,
  type CommitRules,
} from './talk';

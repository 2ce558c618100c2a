import { cases } from './cases';
import { jumpIn, rightRaft, slowestTempting } from './exercise-case';
import { requestPath } from './path-case';
import { holdSimjs, mm1Simjs } from './peer-simjs';
import { processorMs } from './processor';
import { findingsSec, firstRowsSec } from './real-size-case';
import { fixesSec, reportSec } from './report-case';
import { slowestVerdict } from './verdict-case';

/** All cases: simjs runs in Node alone. */
export const nodeCases: typeof cases = {
  ...cases,
  'kinds-1000-simjs': () => holdSimjs(),
  'verdict-bad': () => slowestVerdict(false),
  'verdict-good': () => slowestVerdict(true),
  'exercise-tempting': slowestTempting,
  'exercise-raft': rightRaft,
  'seek-raft': () => jumpIn('raft'),
  'seek-thrift': () => jumpIn('thrift'),
  mends: fixesSec,
  'mm1-simjs': mm1Simjs,
  'real-size-first': firstRowsSec,
  'real-size-findings': findingsSec,
  report: reportSec,
  'request-path': requestPath,
  'simjs-processor': () => holdSimjs(processorMs),
};

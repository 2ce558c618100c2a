/** Builds the read-only view of an attempt that policies (retry, timeout and so on) receive. */
import type { AttemptView } from './policy';
import { targetOf } from './targets';
import type { Attempt, Call } from './call-record';

/** One object is reused for all attempts, to avoid an allocation on every call. */
const shown: { -readonly [K in keyof AttemptView]: AttemptView[K] } = {
  call: 0,
  to: '',
  type: '',
  attempt: 0,
  startedAtUs: 0,
  attemptAtUs: 0,
  endsByUs: Infinity,
  servedByUs: Infinity,
  others: 0,
  memo: 0,
};

export function attemptView(call: Call, attempt: Attempt, memo: number): AttemptView {
  shown.call = call.id;
  shown.to = targetOf(call, attempt.number);
  shown.type = call.type;
  shown.attempt = attempt.number;
  shown.startedAtUs = call.startedAtUs;
  shown.attemptAtUs = attempt.atUs;
  shown.endsByUs = call.endsByUs;
  shown.servedByUs = call.servedByUs;
  shown.others = 0;
  for (const open of call.open) if (open !== attempt) shown.others++;
  shown.memo = memo;
  return shown;
}

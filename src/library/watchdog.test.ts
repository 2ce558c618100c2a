// @quick
import { afterEach, expect, it, vi } from 'vitest';
import { COMPUTED_LONG, KeptBusy, RAN_LONG } from '../nodes/own-code/shared/watchdog';
import { newPulse, watchPulse } from './watchdog';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it('many slow events end one run after a minute, and no work of many runs', () => {
  vi.useFakeTimers();
  const [pulse, ofRun, ofMany] = [newPulse(), vi.fn(), vi.fn()];
  const ends = [watchPulse(pulse, ofRun, true), watchPulse(pulse, ofMany)];
  for (let event = 0; event < 15; event++) {
    expect(ofRun).not.toHaveBeenCalled();
    pulse[0] = 2 * event + 1;
    vi.advanceTimersByTime(4_000);
  }
  for (const end of ends) end();
  expect(ofRun).toHaveBeenCalledExactlyOnceWith(new KeptBusy(RAN_LONG));
  expect(ofMany).not.toHaveBeenCalled();
});

it.each([
  [1, 1, 6_250],
  [0.25, 1, 24_250],
  [1, 400, 11_500],
])('with %d of a core and %d events between two looks, a run ends after %d ms', (share, events, ms) => {
  vi.useFakeTimers({ now: 0 });
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: share * Date.now() * 1_000, system: 0 }));
  const [pulse, alarm] = [newPulse(), vi.fn()];
  const end = watchPulse(pulse, alarm, true);
  for (pulse[0] = 1; alarm.mock.calls.length === 0; pulse[0] += 2 * events) vi.advanceTimersByTime(250);
  end();
  expect([Date.now(), alarm.mock.calls]).toEqual([ms, [[new KeptBusy(COMPUTED_LONG)]]]);
});

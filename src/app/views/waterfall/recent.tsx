/** The bar chart of recent requests, from which the user picks one for the waterfall. */
import type { KeyboardEvent } from 'react';
import type { EndedRequest } from '../../../protocol/messages';
import styles from './waterfall.module.css';
import { formatLatency } from './describe';

/**
 * The requests that ended last, as bars. The height of a bar is the duration of its request. Arrow keys move between
 * them.
 */
export function RecentRequests({
  requests,
  shown,
  onChoose,
  noun = 'Request',
}: {
  requests: readonly EndedRequest[];
  shown: number;
  onChoose: (request: number) => void;
  noun?: 'Request' | 'Trace';
}) {
  const latencyOf = ({ startedUs, endedUs }: EndedRequest): number => endedUs - startedUs;
  const longest = Math.max(1, ...requests.map(latencyOf));
  const current = requests.some(({ request }) => request === shown) ? shown : requests.at(-1)?.request;
  const onKey = (event: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const at = requests.findIndex(({ request }) => request === current);
    const next = step === undefined ? undefined : requests[at + step];
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    if (next === undefined) return;
    onChoose(next.request);
    const box = event.currentTarget;
    requestAnimationFrame(() => box.querySelector<HTMLElement>(`[data-request='${next.request}']`)?.focus());
  };
  return (
    <div className={styles.recent}>
      <span className={styles.longest}>{formatLatency(longest)}</span>
      <div
        className={styles.strip}
        role="group"
        aria-label={`The last ${noun.toLowerCase()}s`}
        onKeyDown={onKey}
      >
        {requests.map((one) => {
          const { request, good } = one;
          const says = `${noun} ${request}: ${good ? '' : 'no response, '}${formatLatency(latencyOf(one))}`;
          return (
            <button
              key={request}
              type="button"
              data-request={request}
              data-bad={!good || undefined}
              aria-pressed={request === shown}
              aria-label={says}
              title={says}
              tabIndex={request === current ? 0 : -1}
              onClick={() => {
                onChoose(request);
              }}
            >
              <i style={{ height: `${((100 * latencyOf(one)) / longest).toFixed(1)}%` }} />
            </button>
          );
        })}
      </div>
    </div>
  );
}

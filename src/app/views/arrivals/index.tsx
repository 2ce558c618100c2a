import { US_PER_MS, US_PER_S } from '../../../kernel/time';
import type { ChartSpec } from '../../../scenario/types';
import { formatNumber } from '../../../ui/format';
import { useLab } from '../../state/run/store';
import { useLook } from '../../state/run/use-look';
import { Aside, Empty, KeyList, Loading } from '../frame';
import styles from './arrivals.module.css';

const STEP_US = 100 * US_PER_MS;
const STEPS = 200;
/** The top of the scale is never lower, so that a single attempt is a small bar. */
const LEAST_TOP = 100;

/** A bar for each 100 ms of the lab's chart `arrivals`, whose two series are all attempts and the refused ones. */
export function View() {
  const chart = useLab((state) => state.lab?.charts.find(({ id }) => id === 'arrivals'));
  return chart ? (
    <Bars chart={chart} />
  ) : (
    <Empty label="Arrivals">This lab counts no attempts to connect.</Empty>
  );
}

function Bars({ chart }: { chart: ChartSpec }) {
  const sec = useLab((state) => Math.ceil(state.position.us / US_PER_S));
  const fromUs = Math.max(0, sec * US_PER_S - STEPS * STEP_US);
  const toUs = fromUs + STEPS * STEP_US;
  const spec: ChartSpec = { ...chart, series: chart.series.map((one) => ({ ...one, stat: 'count' })) };
  const lines = useLook('charts', { specs: [spec], fromUs, toUs, stepUs: STEP_US })?.[0]?.lines;
  if (!lines) return <Loading />;
  // Points are pairs of time and value.
  const [attempts = [], refusals = []] = lines.map(({ points }) => Array.from(points));
  const bars = attempts.flatMap((all, i) => {
    const x = Math.round(((attempts[i - 1] ?? 0) * US_PER_S - fromUs) / STEP_US) - 1;
    return i % 2 === 1 && all > 0 && x >= 0 ? [{ x, all, refused: refusals[i] ?? 0 }] : [];
  });
  const most = Math.max(0, ...bars.map(({ all }) => all));
  const top = Math.max(LEAST_TOP, most);
  const says =
    most === 0
      ? 'Nobody has tried to connect in this time. Stop a gateway, and its clients will.'
      : `The highest bar has ${most.toLocaleString('en')} ${most === 1 ? 'attempt' : 'attempts'} to connect.`;
  return (
    <Aside label="Arrivals" title={`${chart.title}, per 100 ms`}>
      <p>{says}</p>
      <div className={styles.plot}>
        <span>{top.toLocaleString('en')} attempts</span>
        <svg viewBox={`0 0 ${STEPS} 1`} preserveAspectRatio="none" aria-hidden="true">
          {bars.map(({ x, all, refused }) => (
            <g key={x}>
              <rect className={styles.taken} x={x} y={1 - all / top} width={0.85} height={all / top} />
              <rect className={styles.refused} x={x} y={1 - all / top} width={0.85} height={refused / top} />
            </g>
          ))}
        </svg>
        <p>
          <span>{formatNumber(fromUs / US_PER_S)} s</span>
          <span>{formatNumber(toUs / US_PER_S)} s</span>
        </p>
      </div>
      <KeyList>
        {(['taken', 'refused'] as const).map((fate) => (
          <li key={fate}>
            <svg width={12} height={12} aria-hidden="true">
              <rect className={styles[fate]} width={12} height={12} />
            </svg>
            {fate === 'taken' ? 'let in' : 'refused'}
          </li>
        ))}
      </KeyList>
    </Aside>
  );
}

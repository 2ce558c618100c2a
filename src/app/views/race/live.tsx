/** The part of the race view that compares algorithms on the requests of the current run. */
import { useState } from 'react';
import type { ChartData } from '../../../protocol/messages';
import type { ChartSpec } from '../../../scenario/lab/chart-spec';
import { formatSince } from '../../../drawing/text/format';
import { useLab } from '../../state/run/store';
import { useWorkerQuery } from '../../state/run/use-worker-query';
import { KeyList } from '../frame';
import { HitRatioChart, type Line } from './lines';
import styles from './race.module.css';
import { Table } from './table';
import type { LiveRace } from './format';

/** Shows each cache's slots if the node supplies them, and otherwise a chart of hit ratios. */
export function LiveRaceView({ live }: { live: LiveRace }) {
  const { race } = live;
  const hasSlots = race.rows.some(({ slots }) => slots !== undefined);
  const [hoveredId, setHoveredId] = useState('');
  return (
    <>
      {!hasSlots && <LiveLines live={live} hoveredId={hoveredId} onHover={setHoveredId} />}
      <p className={styles.summary}>Hit ratio of all reads since the start of this run</p>
      <Table
        race={race}
        coloured={!hasSlots}
        hoveredId={hoveredId}
        onHover={hasSlots ? undefined : setHoveredId}
      />
      {hasSlots && <RaceLegend />}
    </>
  );
}

/** The legend. */
export function RaceLegend() {
  return (
    <KeyList>
      <li>
        <span className={styles.legendSwatch} data-state="hit" /> hit
      </li>
      <li>
        <span className={styles.legendSwatch} data-state="new" /> new key
      </li>
      <li>
        <del className={styles.victim}>7</del> was evicted for it
      </li>
      <li>
        <span className={styles.legendSwatch} data-state="most" /> the highest possible value
      </li>
    </KeyList>
  );
}

/** The period of the run that the chart shows, and the interval between its points. */
const SPAN_US = 120_000_000;
const INTERVAL_US = 4_000_000;

interface LiveLinesProps {
  live: LiveRace;
  hoveredId: string;
  onHover: (id: string) => void;
}

/** Shows the hit ratios over time, when the cache has too many slots to draw. */
function LiveLines({ live: { node, race }, hoveredId, onHover }: LiveLinesProps) {
  // The data are requested again at the end of each interval.
  const toUs = useLab((state) => Math.ceil(state.position.us / INTERVAL_US) * INTERVAL_US);
  const fromUs = Math.max(0, toUs - SPAN_US);
  const spec: ChartSpec = {
    id: 'race',
    title: '',
    unit: '',
    help: '',
    series: race.rows.map(({ title, metric }) => ({
      label: title,
      metric: `${node}.${metric}`,
      stat: 'mean',
    })),
  };
  const data = useWorkerQuery('charts', { specs: [spec], fromUs, toUs, stepUs: INTERVAL_US });
  return (
    <HitRatioChart
      lines={linesOf(race.rows, data?.[0])}
      title={`Fraction of ${race.words.good[1]} over time`}
      from={formatSince(fromUs)}
      to={formatSince(toUs)}
      hoveredId={hoveredId}
      onHover={onHover}
    />
  );
}

/** Points of a chart are pairs of time and value. */
function linesOf(rows: LiveRace['race']['rows'], data: ChartData | undefined): Line[] {
  return rows.map(({ id, title, role }, i) => {
    const values = data?.lines[i]?.points.filter((_, index) => index % 2 === 1) ?? [];
    return {
      id,
      title,
      role,
      hitRatios: Array.from(values, (value) => (Number.isFinite(value) ? value / 100 : null)),
    };
  });
}

/**
 * A view of the shard map: a strip of all keys by owner, the latest requests above it, and the progress of a migration.
 */
import { useMemo } from 'react';
import type { ShardMap } from '../../../nodes/sharding/view';
import { NONE, useLab } from '../../state/run/store';
import { useOutOfReach } from '../cluster/use-out-of-reach';
import { useGivers, usePictures } from '../cluster/use-pictures';
import { Aside, Empty, Loading } from '../frame';
import { lookOf } from '../hash-ring/picture';
import { useShownViews } from '../use-shown-views';
import { MoveSteps } from './move-steps';
import { recentOf, rowsOf, sayBusiest, sayMap, stretchesOf } from './picture';
import { ShardTable } from './shard-table';
import { Strip } from './strip';

export function View() {
  const nodes = useLab((state) => state.opened?.nodes);
  const { opening } = useShownViews();
  const nowUs = useLab((state) => state.position.us);
  const [planner = ''] = useGivers<ShardMap>('shard-map', 'planner');
  const shards = useGivers<ShardMap>('shard-map', 'shard');
  const colours = useMemo(() => new Map(shards.map((id, place) => [id, lookOf(place).colour])), [shards]);
  const glances = usePictures<ShardMap>('shard-map', null, planner === '' ? NONE : [planner, ...shards]);
  const out = useOutOfReach(useGivers<ShardMap>('shard-map', 'router').at(0) ?? null);
  if (nodes && planner === '') return <Nothing>No node of this lab keeps a map of shards.</Nothing>;
  if (glances === null) return <Loading />;
  const [told, ...others] = glances;
  const picture = told?.picture;
  if (picture?.role !== 'planner')
    return <Nothing>{`The map is unknown, because ${planner} has left.`}</Nothing>;
  const rows = rowsOf(picture, others);
  return (
    <Aside label="Shard map" title="Which shard has which keys">
      <p>
        {sayMap(picture)} A stroke is a request.{!opening && ` ${sayBusiest(rows)}`}
      </p>
      <Strip
        keys={picture.keys}
        stretches={stretchesOf(picture)}
        recent={recentOf(others, picture.keys, nowUs)}
        colours={colours}
        out={out}
      />
      <MoveSteps move={picture.move} note={picture.note} colours={colours} />
      <ShardTable rows={rows} out={out} colours={colours} />
    </Aside>
  );
}

function Nothing({ children }: { children: string }) {
  return (
    <Empty label="Shard map">
      <p>{children}</p>
    </Empty>
  );
}

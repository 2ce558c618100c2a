/**
 * A view of the shard map: a strip of all keys by owner, the latest requests above it, and the progress of a migration.
 */
import { useMemo } from 'react';
import type { ShardMap } from '../../../nodes/sharding/view';
import { NONE, useLab } from '../../state/run/store';
import { useUnreachableNodes } from '../cluster/use-unreachable-nodes';
import { useViewProviders, useViewData } from '../cluster/use-view-data';
import { Aside, Empty, Loading } from '../frame';
import { nodeStyleAt } from '../../../drawing/views/hash-ring/model';
import { useShownViews } from '../use-shown-views';
import { MigrationProgress } from './migration-progress';
import { recentRequestsOf, rowsOf, describeBusiest, describeMap, keyRangesOf } from './model';
import { ShardTable } from './shard-table';
import { Strip } from './strip';

export function View() {
  const nodes = useLab((state) => state.opened?.nodes);
  const { opening } = useShownViews();
  const nowUs = useLab((state) => state.position.us);
  const [planner = ''] = useViewProviders<ShardMap>('shard-map', 'planner');
  const shards = useViewProviders<ShardMap>('shard-map', 'shard');
  const colours = useMemo(
    () => new Map(shards.map((id, index) => [id, nodeStyleAt(index).colour])),
    [shards],
  );
  const snapshots = useViewData<ShardMap>('shard-map', null, planner === '' ? NONE : [planner, ...shards]);
  const unreachable = useUnreachableNodes(useViewProviders<ShardMap>('shard-map', 'router').at(0) ?? null);
  if (nodes && planner === '') return <NoShardMap>No node of this lab keeps a map of shards.</NoShardMap>;
  if (snapshots === null) return <Loading />;
  const [plannerSnapshot, ...shardSnapshots] = snapshots;
  const picture = plannerSnapshot?.picture;
  if (picture?.role !== 'planner')
    return <NoShardMap>{`The map is unknown, because ${planner} has left.`}</NoShardMap>;
  const rows = rowsOf(picture, shardSnapshots);
  return (
    <Aside label="Shard map" title="Which shard has which keys">
      <p>
        {describeMap(picture)} A stroke is a request.{!opening && ` ${describeBusiest(rows)}`}
      </p>
      <Strip
        keys={picture.keys}
        ranges={keyRangesOf(picture)}
        recent={recentRequestsOf(shardSnapshots, picture.keys, nowUs)}
        colours={colours}
        unreachable={unreachable}
      />
      <MigrationProgress move={picture.move} note={picture.note} colours={colours} />
      <ShardTable rows={rows} unreachable={unreachable} colours={colours} />
    </Aside>
  );
}

function NoShardMap({ children }: { children: string }) {
  return (
    <Empty label="Shard map">
      <p>{children}</p>
    </Empty>
  );
}

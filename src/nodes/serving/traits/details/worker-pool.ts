/** The detail view of a kind with a pool of workers: who is served, and who waits. */
import type { ParamsOf } from '../../../../kernel/index';
import { defineDetail, type Seen } from '../../details/contract';
import { requestItem, senderItems } from '../../details/items';
import { seatsOf, type Seats } from '../../details/seats';
import { counted } from '../../phrases';
import type { Station } from '../../station';
import type { stationParams } from '../../station-params';

type Pool = Seen<{ station: Station }, ParamsOf<typeof stationParams>>;

function seats(seen: Pool): Seats {
  const { state, params, nowUs } = seen;
  const pool = seatsOf(
    state.station,
    { word: 'worker', limit: params.queueCapacity, nowUs },
    (message, worker) => requestItem(message, seen, worker === null),
  );
  return { ...pool, senders: senderItems(seen) };
}

export const detail = defineDetail({
  kind: 'worker-pool',
  head: ({ params }: Pool) => ({ setting: counted(params.workers, 'worker') }),
  parts: { seats },
});

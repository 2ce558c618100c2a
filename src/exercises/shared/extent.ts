/** How long and how much the runs of a check have tried. */
import { US_PER_S } from '../../kernel/shared/time';
import type { Op } from '../../nodes/own-code/workloads/operation';
import { counted } from '../../scenario/text/wording';
import type { Extent } from './types';

export const NO_EXTENT: Extent = {
  requests: 0,
  mostRequests: 0,
  longestRunSec: 0,
  longestQuietSec: 0,
  cutShort: 0,
};

export function extentOf(ops: readonly Op[], endUs: number, isCutShort: boolean): Extent {
  const times = ops.map(({ askedUs }) => askedUs).sort((a, b) => a - b);
  const quietUs = times.reduce((most, us, index) => Math.max(most, us - (times[index - 1] ?? us)), 0);
  return {
    requests: ops.length,
    mostRequests: ops.length,
    longestRunSec: Math.round(endUs / US_PER_S),
    longestQuietSec: Math.round(quietUs / US_PER_S),
    cutShort: Number(isCutShort),
  };
}

export const joinedExtent = (a: Extent, b: Extent): Extent => ({
  requests: a.requests + b.requests,
  mostRequests: Math.max(a.mostRequests, b.mostRequests),
  longestRunSec: Math.max(a.longestRunSec, b.longestRunSec),
  longestQuietSec: Math.max(a.longestQuietSec, b.longestQuietSec),
  cutShort: a.cutShort + b.cutShort,
});

function durationText(sec: number): string {
  if (sec < 120) return `${sec} s`;
  return sec < 7_200 ? `${Math.floor(sec / 60)} min` : `${Math.floor(sec / 3_600)} h`;
}

/** `Tried 21,400 requests; the busiest run had 3,600. The longest run took 25 h of simulated time, …` */
export function extentText({
  requests,
  mostRequests,
  longestRunSec,
  longestQuietSec,
  cutShort,
}: Extent): string {
  if (requests === 0) return '';
  const [run, quiet] = [durationText(longestRunSec), durationText(longestQuietSec)];
  const cut = cutShort > 0 ? ` A limit of the sandbox ended ${counted(cutShort, 'long run')} early.` : '';
  const most = mostRequests.toLocaleString('en-US');
  return `Tried ${counted(requests, 'request')}; the busiest run had ${most}. The longest run took ${run} of simulated time, and the clients were idle for up to ${quiet}.${cut}`;
}

/** Orders parts so that requests go from left to right. */

/** The lane of a part is the longest way to it. A link that closes a circle does not count. */
export function lanesAlong(
  next: ReadonlyMap<string, ReadonlySet<string>>,
  starts: readonly string[],
  leftmost = starts,
): Map<string, number> {
  const lanes = new Map<string, number>();
  const order: string[] = [];
  const visit = (part: string): void => {
    if (lanes.has(part)) return;
    lanes.set(part, 0);
    next.get(part)?.forEach(visit);
    order.unshift(part);
  };
  [...starts, ...next.keys()].forEach(visit);
  const laneOf = (part: string): number => lanes.get(part) ?? 0;
  const behind = (part: string) =>
    order.slice(order.indexOf(part) + 1).filter((one) => next.get(part)?.has(one));
  for (const part of order)
    for (const one of behind(part)) lanes.set(one, Math.max(laneOf(one), laneOf(part) + 1));
  // A helper that nobody calls, such as an autoscaler, stands just before what it looks after.
  for (const part of order.filter((one) => laneOf(one) === 0 && !leftmost.includes(one)))
    lanes.set(part, Math.max(1, ...behind(part).map(laneOf)) - 1);
  return lanes;
}

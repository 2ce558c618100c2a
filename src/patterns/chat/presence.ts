/** Notices of who is online. Clients fill rooms of one size, in the order in which they connect. */

/** [CH9] The notices that it takes until so many clients know each other, when each arrival is announced at once. */
function pairsAmong(online: number, roomSize: number): number {
  const inLast = online % roomSize;
  return (online - inLast) * (roomSize - 1) + inLast * (inLast - 1);
}

/** [CH9] Each newcomer is announced to those in its room, and each of them to the newcomer. */
export function singleNotices(before: number, now: number, roomSize: number): number {
  return pairsAmong(now, roomSize) - pairsAmong(before, roomSize);
}

/** [CH10] Everybody in a room that has changed gets one notice with all changes. */
export function gatheredNotices(before: number, now: number, roomSize: number): number {
  return now > before ? now - (before - (before % roomSize)) : 0;
}

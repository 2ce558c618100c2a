/** The flashes on screen: marks of dropped, rejected and timed-out messages that fade. */
import type { Flash } from '../../../protocol/messages';

export interface LiveFlash extends Flash {
  sinceMs: number;
}

export const FLASH_MS = 700;
/** Flashes that are closer than this in real time, and in their share of a link, would cover each other. */
const MIN_GAP = { ms: 150, along: 0.1 };

/** Adds those that can be told apart. A storm has hundreds a second in one place, and each is drawn in every frame. */
export function addFlashes(live: LiveFlash[], added: readonly Flash[], nowMs: number): void {
  for (const flash of added) {
    const isCovered = live.some(
      ({ sinceMs, kind, link, node, along }) =>
        nowMs - sinceMs < MIN_GAP.ms &&
        kind === flash.kind &&
        link === flash.link &&
        node === flash.node &&
        Math.abs(along - flash.along) < MIN_GAP.along,
    );
    if (!isCovered) live.push({ ...flash, sinceMs: nowMs });
  }
}

/** Builds the names of exported files from the lab, the seed and the time. Pure. */

/** A time in a file name: `12.345s`. */
function formatSeconds(us: number): string {
  return `${Number((us / 1e6).toFixed(3))}s`;
}

export interface NameParts {
  labId: string;
  seed: number;
  /** The content of the file, such as `topology`. */
  what: string;
  /** The time, or the start of the time range. */
  atUs: number;
  toUs?: number;
  extension: string;
}

/** The name of an exported file, such as `load-balancing-seed7-12.345s-topology.svg`. */
export function fileName({ labId, seed, what, atUs, toUs, extension }: NameParts): string {
  const time = toUs === undefined ? formatSeconds(atUs) : `${formatSeconds(atUs)}-${formatSeconds(toUs)}`;
  return joinFileName([labId, `seed${seed}`, time, what], extension);
}

export function joinFileName(parts: readonly string[], extension: string): string {
  return `${parts.join('-').replace(/[^\p{L}\p{M}\p{N}_.-]+/gu, '_')}.${extension}`;
}

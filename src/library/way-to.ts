/** How a command hands a moment to its user: as a link, or as a file where a link would be too long. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Moment } from '../scenario/formats/links/moment';
import {
  addressOf,
  describeLongLink,
  LONG_LINK_CHARS,
  shortMoment,
} from '../scenario/formats/links/moment-link';
import { pack, UNPACKED_BYTES } from '../scenario/formats/pack';
import { recordingName, recordingText } from '../scenario/formats/links/write-moment';

export interface Way {
  /** Opens the run in the playground. Null without a run, and when it would have over 8,000 characters. */
  link: string | null;
  /** The path of the file that was saved in place of such a link; else null. */
  recording: string | null;
}

export const NO_WAY: Way = { link: null, recording: null };

/** @param folder where a recording goes; it is made when it is needed */
export async function wayTo(moment: Moment, base: string, folder: string): Promise<Way> {
  const text = shortMoment(moment);
  const link = addressOf(base, moment.lab, await pack(text));
  return link.length <= LONG_LINK_CHARS && Buffer.byteLength(text) <= UNPACKED_BYTES
    ? { link, recording: null }
    : { link: null, recording: save(moment, folder) };
}

/** Writes a recording under a name that no file has. @returns its path */
function save(moment: Moment, folder: string): string {
  for (let copy = 1; ; copy++) {
    const path = join(folder, recordingName(moment).replace('.faultline', copy > 1 ? `-${copy}$&` : '$&'));
    try {
      mkdirSync(folder, { recursive: true });
      writeFileSync(path, recordingText(moment), { flag: 'wx' });
      return path;
    } catch (error) {
      const { code, syscall } = error as NodeJS.ErrnoException;
      if (code === 'EEXIST' && syscall === 'open') continue;
      if (folder === tmpdir()) throw error;
      return save(moment, tmpdir());
    }
  }
}

/** The lines for a terminal; none without a way. @param start the command that serves the playground */
export function wayLines({ link, recording }: Way, start: string | null): string[] {
  const playground = `the playground${start === null ? '' : ` (${start})`}`;
  if (link !== null)
    return [`See it in ${playground}:`, `  ${link}`, describeLongLink(link.length)].filter(Boolean);
  return recording === null ? [] : [`To see it, drop this recording on ${playground}:`, `  ${recording}`];
}

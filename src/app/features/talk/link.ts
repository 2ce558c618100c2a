/** Encodes and decodes links to talks: `#/talk/g/2.<packed>.e`. */
import type { Checked } from '../../../patterns/reading/checked';
import { END } from '../../../scenario/formats/links/moment-link';
import { pack, PACKED_CHARS } from '../../../scenario/formats/pack';
import type { Talk } from '../../../scenario/formats/talks/talk';
import { checkTalk, TALK_VERSION, writeTalk } from '../../../scenario/formats/talks/talk-file';
import { unpackCode } from '../share/read-link';

/** The path of a talk; null when it is too long for a link, and can only be shared as a file. */
export async function talkPath(talk: Talk): Promise<string | null> {
  const packed = await pack(JSON.stringify(writeTalk(talk)));
  return packed.length > PACKED_CHARS ? null : `/talk/g/${TALK_VERSION}.${packed}${END}`;
}

/** Reads what follows `/talk/g/`. The result is the talk, or one sentence about the problem. */
export async function readTalkLink(encoded: string): Promise<Checked<Talk>> {
  const { version, content } = await unpackCode(encoded);
  const newer = { ok: false, problem: 'a newer version of Faultline has made it.' } as const;
  const checked = version > TALK_VERSION ? newer : content.ok ? checkTalk(content.value) : content;
  return checked.ok ? checked : { ok: false, problem: `The link was not opened: ${checked.problem}` };
}

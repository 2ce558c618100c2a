/**
 * Exports part of a run as a GIF or video (a *film*). It is rendered in a hidden iframe with its own run, so the run on
 * screen is not affected.
 */
import { fileStem } from '../../../scenario/file-names';
import { lessonStepNarration, invitationOf } from '../../state/lesson/store';
import type { Subject } from '../../charts/model/subject';
import type { DiagramContent } from '../../views/picture';
import { fileName } from '../export/names';
import { saveBlob } from '../../../ui/save-file';
import { currentTheme } from '../../state/storage/prefs';
import { controller } from '../../state/run/controller';
import { useLab, type ResumePoint } from '../../state/run/store';
import type { Encoder } from './encoders';
import type { SetFrame, Shot, Take } from './shot';
import { FILM } from './stretch';

/** How long to wait for the iframe's page to start. */
const STARTS_WITHIN_MS = 60_000;

export interface Film {
  times: readonly number[];
  speed: number;
  shown: DiagramContent;
  subject: Subject;
}

function shotOf({ lab, spec }: ResumePoint, { times, speed, shown, subject }: Film): Shot {
  const state = useLab.getState();
  const invitation = [{ text: invitationOf(state)?.is ?? lab.scenario.title }];
  return {
    lab,
    spec,
    shown,
    subject,
    speed,
    selection: state.selection?.kind === 'node' ? state.selection : null,
    theme: currentTheme(),
    fromUs: times[0] ?? 0,
    lineAt: (us, narration) =>
      narration
        ? (lessonStepNarration({ ...state, position: { ...state.position, us } }) ?? narration).parts
        : invitation,
  };
}

function openSet(frame: HTMLIFrameElement, labId: string, shot: Shot): Promise<Take> {
  return new Promise((done, fail) => {
    const timer = setTimeout(fail, STARTS_WITHIN_MS);
    const onReady: SetFrame['onReady'] = (take) => {
      clearTimeout(timer);
      done(take);
    };
    // An iframe may not have exactly the URL of its parent page, hence the query string.
    const src = `${location.pathname}?film#/${labId}/embed`;
    Object.assign(frame, FILM, { shot, onReady, src, inert: true });
    frame.dataset.film = '';
    frame.style.cssText = 'position:fixed;top:0;left:0;border:0;opacity:0';
    document.body.append(frame);
  });
}

/**
 * Draws each frame on a canvas, encodes it, and saves the file.
 * @param shouldContinue is called with the progress from 0 to 1, and cancels the export by returning false
 * @returns whether the file was saved
 */
export async function saveFilm(
  film: Film,
  canvas: HTMLCanvasElement,
  encode: (pen: CanvasRenderingContext2D) => Encoder,
  goesOn: (share: number) => boolean,
): Promise<boolean> {
  const [place, { times }] = [controller.resumePoint(), film];
  const pen = canvas.getContext('2d', { willReadFrequently: true });
  if (!place || !pen) return false;
  const { take, finish, ending } = encode(pen);
  const frame = document.createElement('iframe');
  try {
    const draw = await openSet(frame, place.labId, shotOf(place, film));
    for (const [i, us] of times.entries()) {
      if (!goesOn(i / times.length)) return false;
      await draw(us, pen);
      await take();
    }
  } finally {
    frame.remove();
  }
  const file = await finish(() => goesOn(1));
  if (!goesOn(1)) return false;
  const span = { atUs: times[0] ?? 0, toUs: times.at(-1) };
  saveBlob(
    file,
    fileName({
      labId: fileStem(place.labId, place.lab.scenario),
      seed: place.spec.seed,
      what: 'film',
      ending,
      ...span,
    }),
  );
  return true;
}

/** The dialog that exports a time range of the run as a GIF or a video. */
import { FileDown } from 'lucide-react';
import { useRef, useState } from 'react';
import { US_PER_S } from '../../../kernel/shared/time';
import { readAmount } from '../../../scenario/text/number';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { useRowConfig } from '../../charts/live/use-row';
import { closeDialogs, useDialogs } from '../../state/dialogs';
import type { DiagramContent } from '../../views/view-layout';
import { useOpenedCards, useShownView } from '../../diagram/detail/open-cards';
import { currentPace, lessonStepNarration, withDefaultSpeed } from '../../state/lesson/paced';
import { readingMs } from '../../state/reading-time';
import { useLab } from '../../state/run/store';
import { useShownViews } from '../../views/use-shown-views';
import { gifEncoder, videoEncoder, videoType } from './encoders';
import { saveFilm } from './film';
import styles from './film.module.css';
import { FILM_SIZE, FRAME_MS, frameTimesOf, type FilmRange } from './frame-times';

const FIELDS = [
  ['from', 'From (s)'],
  ['to', 'To (s)'],
  ['speed', 'Speed (×)'],
] as const;

/** The default length of the film. */
const DEFAULT_LENGTH_SEC = 10;

/** In place of a speed: that of the lab, and within a lesson step the pace of that step. */
const AUTO = 'auto';

/** Rounds up to 0.1 s. */
const secondsRoundedUp = (us: number): number => Math.ceil((10 * us) / US_PER_S) / 10;
/** As precise as the clock. */
const secondsText = (sec: number): string => String(Number(sec.toFixed(3)));
const parseAmount = (text: string, unit: string): number => readAmount(text, { unit }).value;

/** It ends exactly at the playhead: a run is often paused at a failure, and the film must not end just before it. */
function defaultRange(): { from: number; to: number; speed: string } {
  const state = useLab.getState();
  const { position, speed } = state;
  const pace = currentPace(state);
  const [first, last] = [pace?.at(0), pace?.at(-1)];
  if (first && last && position.us > first.fromUs && position.us <= last.toUs)
    return { from: first.fromUs / US_PER_S, to: position.us / US_PER_S, speed: AUTO };
  const fromUs = Math.max(0, position.us - DEFAULT_LENGTH_SEC * speed * US_PER_S);
  return { from: secondsRoundedUp(fromUs), to: position.us / US_PER_S, speed: String(speed) };
}

function autoSpeed(): Pick<FilmRange, 'speed' | 'pace' | 'outcomeMs'> {
  const state = withDefaultSpeed(useLab.getState());
  const pace = currentPace(state) ?? undefined;
  const outcome = lessonStepNarration({
    ...state,
    position: { ...state.position, us: pace?.at(-1)?.toUs ?? 0 },
  });
  return { speed: state.speed, pace, outcomeMs: outcome ? readingMs(outcome) : 0 };
}

/** The open views and expanded cards. */
function useFilmContent(): DiagramContent {
  const views = useShownViews();
  const shownView = useShownView(({ shown: content }) => content);
  const opening = shownView ? shownView.opening : views.opening;
  const opened = useOpenedCards(opening);
  return {
    open: views.open,
    opening: opening || opened.length > 0 ? { ...opening, opened } : null,
    cards: opening?.cards ?? null,
  };
}

/** Asks for a time range and a speed, and shows the progress of the export. */
export function FilmDialog() {
  const [range] = useState(defaultRange);
  const [form, setForm] = useState({ ...range, from: secondsText(range.from), to: secondsText(range.to) });
  const secondsIn = (name: 'from' | 'to'): number =>
    form[name] === secondsText(range[name]) ? range[name] : parseAmount(form[name], 's');
  const [done, setProgress] = useState<number | null>(null);
  const [status, setStatus] = useState('');
  const canvas = useRef<HTMLCanvasElement>(null);
  const content = useFilmContent();
  const subject = useRowConfig('row')?.subject;
  const endSec = useLab(({ headUs }) => secondsRoundedUp(headUs));
  const isAuto = form.speed.trim().toLowerCase() === AUTO;
  const timing = isAuto ? autoSpeed() : { speed: parseAmount(form.speed, '×') };
  const times = frameTimesOf({ fromSec: secondsIn('from'), toSec: secondsIn('to'), ...timing }, endSec);
  const disabledReason = !times.ok ? times.problem : done === null ? null : 'The video is being rendered.';
  const length = times.ok ? `${Number(((times.value.length * FRAME_MS) / 1000).toPrecision(2))} s` : '–';
  const type = videoType();
  const save = async (createEncoder: typeof gifEncoder): Promise<void> => {
    if (!times.ok || !canvas.current || !subject) return;
    const dialog = useDialogs.getState();
    const shouldContinue = (fraction: number): boolean => {
      setProgress(fraction);
      return useDialogs.getState() === dialog;
    };
    setProgress(0);
    const isSaved = await saveFilm(
      { times: times.value, speed: timing.speed, isAuto, shown: content, subject },
      canvas.current,
      createEncoder,
      shouldContinue,
    ).catch(() => false);
    setStatus(isSaved ? 'The video is saved.' : 'The video could not be made. Try a shorter time range.');
    setProgress(null);
  };
  return (
    <Dialog title="Save a video" onClose={closeDialogs}>
      <p>
        The diagram, narration and charts of this part of the run, at {FILM_SIZE.width} × {FILM_SIZE.height}{' '}
        pixels.
        {isAuto && ' With the speed “auto”, a lesson step has its slow motion.'}
      </p>
      <div className={styles.row}>
        {FIELDS.map(([name, title]) => (
          <label key={name}>
            {title}
            <input
              inputMode="decimal"
              value={form[name]}
              onChange={({ target }) => {
                setForm({ ...form, [name]: target.value });
              }}
            />
          </label>
        ))}
        <label>
          Length
          <output aria-live="off">{length}</output>
        </label>
      </div>
      <div className={styles.row}>
        {type !== undefined && (
          <Button look="primary" refusal={disabledReason} onClick={() => void save(videoEncoder)}>
            <FileDown size={14} aria-hidden="true" /> Save {type === 'video/mp4' ? 'MP4' : 'WebM'}
          </Button>
        )}
        <Button refusal={disabledReason} onClick={() => void save(gifEncoder)}>
          <FileDown size={14} aria-hidden="true" /> Save GIF
        </Button>
        {done !== null && <progress aria-label="Frames rendered" value={done} />}
      </div>
      <canvas
        ref={canvas}
        {...FILM_SIZE}
        className={styles.preview}
        hidden={done === null && status === ''}
      />
      <p role="status">{disabledReason ?? status}</p>
    </Dialog>
  );
}

import { FileDown, Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import type { InputLog, RunSpec } from '../../protocol/messages';
import { checkGuide, GUIDE_LIMITS, writeGuide, type OwnGuide } from '../../scenario/guide-file';
import { Button } from '../../ui/button';
import { classes } from '../../ui/classes';
import { Dialog } from '../../ui/dialog';
import { closeDialogs } from '../commands/dialogs';
import { saveBlob } from '../export/save';
import { formatMoment } from '../format';
import { controller } from '../run/controller';
import { runOf } from '../run/same-run';
import { useLab } from '../run/store';
import { LINK_CHARS } from '../share/link';
import { momentAt } from '../share/take';
import { addBookmark, renameBookmark } from '../timeline/bookmark-actions';
import { CopyButton } from './copy-button';
import styles from './dialogs.module.css';
import { linkTo, ownPath } from './link';
import {
  chosenPlaces,
  orderOf,
  placesOf,
  questionsAt,
  stopsOf,
  type Choice,
  type Choices,
  type Place,
  type Question,
} from './make';
import { openOwnGuide } from './open';

interface Draft {
  title: string;
  choices: Choices;
}

/** What was chosen for each run stays when the dialog is closed. */
const drafts = new WeakMap<object, Draft>();

/** Captions that are notes of bookmarks by now are left out: they may be changed there. */
function withoutNotes({ title, choices }: Draft, log: InputLog): Draft {
  const rest = { ...choices };
  for (const { us, note } of log.bookmarks ?? [])
    if (rest[us]?.caption === note) rest[us] = { ...rest[us], caption: undefined };
  return { title, choices: rest };
}

/** The dialog that makes a guide of the bookmarks of the run on screen. */
export function GuideMaker() {
  const spec = useLab((state) => state.spec);
  const log = useLab((state) => state.log);
  return (
    <Dialog title="Make a guide" onClose={closeDialogs}>
      {spec && log && <Form spec={spec} log={log} />}
    </Dialog>
  );
}

function Form({ spec, log }: { spec: RunSpec; log: InputLog }) {
  const nowUs = useLab(({ position }) => position.us);
  const [draft, setDraft] = useState<Draft>(drafts.get(runOf(spec)) ?? { title: '', choices: {} });
  useEffect(() => {
    drafts.set(runOf(spec), withoutNotes(draft, log));
  }, [spec, draft, log]);
  const { title, choices } = draft;
  const stops = chosenPlaces(log, choices);
  const made = useMemo(() => {
    const place = controller.place();
    const moment = place && momentAt(place, null);
    const name = title.trim() || spec.scenario.title.slice(0, GUIDE_LIMITS.title);
    return (
      moment &&
      checkGuide(writeGuide({ ...moment, title: name, stops: stopsOf({ ...moment, log }, choices) }))
    );
  }, [spec, log, title, choices]);
  return (
    <div className={styles.parts}>
      <p className={styles.hint}>
        Each bookmark of this run is a stop. What you did before the last stop can become a task. For more
        stops, close this, go to a moment and bookmark it (B).
      </p>
      <label>
        Title
        <input
          value={title}
          placeholder={spec.scenario.title}
          maxLength={GUIDE_LIMITS.title}
          onChange={({ target }) => {
            setDraft({ choices, title: target.value });
          }}
        />
      </label>
      <ol className={styles.parts}>
        {placesOf(log).map((place) => (
          <Row
            key={place.us}
            place={place}
            number={stops.findIndex(({ us }) => us === place.us) + 1}
            nextUs={stops.find(({ us }) => us > place.us)?.us}
            choice={choices[place.us] ?? {}}
            choose={(change) => {
              setDraft({ title, choices: { ...choices, [place.us]: { ...choices[place.us], ...change } } });
            }}
          />
        ))}
      </ol>
      {stops.every(({ us }) => us !== nowUs) && (
        <Button onClick={() => void addBookmark()}>Add a stop here, at {formatMoment(nowUs)}</Button>
      )}
      {stops.length > 0 &&
        made &&
        (made.ok ? <Sending own={made.value} /> : <p role="alert">{made.problem}</p>)}
    </div>
  );
}

interface RowProps {
  place: Place;
  /** Of the stop, from 1; 0 for an input that the guide does by itself. */
  number: number;
  nextUs: number | undefined;
  choice: Choice;
  choose: (change: Choice) => void;
}

function Row(props: RowProps) {
  const { place, number, nextUs, choice, choose } = props;
  const { us, bookmark, input } = place;
  return (
    <li className={classes(styles.stop, input && styles.input)}>
      {number > 0 && (
        <label>
          <b>Stop {number}</b> at {formatMoment(us)}: caption
          <input
            value={choice.caption ?? bookmark?.note ?? ''}
            placeholder="What happens here?"
            maxLength={GUIDE_LIMITS.caption}
            onChange={({ target }) => {
              choose({ caption: target.value });
            }}
            onBlur={({ target }) => {
              if (bookmark && target.value !== bookmark.note) renameBookmark(bookmark, target.value);
            }}
          />
        </label>
      )}
      {input && (
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={choice.task !== undefined}
            onChange={({ target }) => {
              choose({ task: target.checked ? orderOf(input) : undefined });
            }}
          />
          Make “{orderOf(input)}” a task for the visitor
        </label>
      )}
      {input && choice.task !== undefined && (
        <input
          aria-label={`Words of the task at stop ${String(number)}`}
          value={choice.task}
          maxLength={GUIDE_LIMITS.caption}
          onChange={({ target }) => {
            choose({ task: target.value });
          }}
        />
      )}
      {number > 0 && nextUs !== undefined && <Prediction {...props} nextUs={nextUs} />}
    </li>
  );
}

function Prediction({ place, number, nextUs, choice: { question }, choose }: RowProps & { nextUs: number }) {
  const opened = useLab((state) => state.opened);
  const marks = useLab((state) => state.marks);
  const questions = useMemo(
    () => (opened ? questionsAt(place.us, opened, marks) : []),
    [place.us, opened, marks],
  );
  const chosen = JSON.stringify(question?.answers);
  return (
    <>
      <select
        aria-label={`Prediction at stop ${String(number)}`}
        value={questions.findIndex(({ answers }) => JSON.stringify(answers) === chosen)}
        onChange={({ target }) => {
          choose({ question: questions[Number(target.value)] });
        }}
      >
        <option value={-1}>No prediction</option>
        {questions.map(({ asks }, i) => (
          <option key={i} value={i}>
            {asks}
          </option>
        ))}
      </select>
      {question && (
        <>
          <label>
            The question in your words
            <input
              value={question.asks}
              maxLength={GUIDE_LIMITS.caption}
              onChange={({ target }) => {
                choose({ question: { ...question, asks: target.value } });
              }}
            />
          </label>
          <Truth key={`${chosen} ${String(nextUs)}`} answers={question.answers} us={nextUs} />
        </>
      )}
    </>
  );
}

/** Tells the author what the run will answer. */
function Truth({ answers, us }: Pick<Question, 'answers'> & { us: number }) {
  const [truth, setTruth] = useState('…');
  useEffect(() => {
    void truthAt(answers, us).then(setTruth);
  }, [answers, us]);
  return (
    <p className={styles.hint} role="status">
      The answer of the run at the next stop: <b>{truth}</b>
    </p>
  );
}

async function truthAt(answers: Question['answers'], us: number): Promise<string> {
  const place = controller.place();
  const run = place && (await controller.openBeside(place.spec));
  if (run === null) return 'unknown';
  await controller.look('runUntil', { us }, run);
  const held = await controller.look('holds', { claims: answers.map(({ when }) => when) }, run);
  controller.closeBeside(run);
  return held
    ? answers.flatMap(({ text }, i) => (held[i] ? [text] : [])).join(', ') || 'none of these'
    : 'unknown';
}

function Sending({ own }: { own: OwnGuide }) {
  const [link, setLink] = useState<string | null>(null);
  useEffect(() => {
    let isNewest = true;
    void ownPath(own).then((path) => {
      if (isNewest) setLink(path && linkTo(path));
    });
    return () => {
      isNewest = false;
    };
  }, [own]);
  const save = (): void => {
    const text = `${JSON.stringify(writeGuide(own), null, 2)}\n`;
    saveBlob(new Blob([text], { type: 'application/json' }), `${own.lab}.guide.json`);
  };
  const tryIt = (): void => {
    if (link !== null) window.open(link, '_blank', 'noopener');
    else {
      closeDialogs();
      void openOwnGuide(own, 'Your guide');
    }
  };
  return (
    <>
      <div className={styles.buttons}>
        {link !== null && (
          <CopyButton look="primary" text={link}>
            Copy link
          </CopyButton>
        )}
        <Button onClick={save}>
          <FileDown size={14} aria-hidden="true" /> Save as a file
        </Button>
        <Button onClick={tryIt}>
          <Play size={14} aria-hidden="true" /> {link === null ? 'Try it' : 'Try it in a new tab'}
        </Button>
      </div>
      <p className={styles.hint}>
        {own.scenario && 'A guide with your own scenario can only be shared as a file. '}
        {link !== null &&
          link.length > LINK_CHARS &&
          'Many programs cut a link of this length: send the file. '}
        The guide opens at its first stop. At the end, visitors can copy their result and send it to you.
      </p>
    </>
  );
}

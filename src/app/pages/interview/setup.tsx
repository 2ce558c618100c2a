/** The form that starts a round of interview questions. */
import { ArrowRight } from 'lucide-react';
import { useState } from 'react';
import { ROUTES } from '../../../labs/routes';
import { Button } from '../../../ui/button';
import { Thumb } from '../../features/thumbnails/index';
import { LoadError } from '../../state/loading/load-error';
import { useLoaded } from '../../features/panels/use-loaded';
import { marksOf, MULTI_LAB_ROUND_ID } from '../../features/progress/answers';
import { Heading } from '../../features/interview/heading';
import { showRound } from '../../features/interview/show-round';
import styles from '../../features/interview/interview.module.css';
import { loadTopic, titleOf, TOPICS } from '../../features/interview/questions';
import { chooseQuestions, createRound } from '../../features/interview/round';

const ROUND_LENGTHS = [5, 10, 20, Infinity];
const MINUTES_PER_QUESTION = 2;
/** The number of labs that are listed by name under a topic. */
const NAMED_LAB_COUNT = 3;

/**
 * Lets the user choose a route and a number of questions.
 * @param lastTopic the topic of the previous round
 */
export function Setup({ lastTopic }: { lastTopic?: string }) {
  const [topic, setTopic] = useState(TOPICS.find(({ id }) => id === lastTopic)?.id ?? ROUTES[0].id);
  const [chosenLength, setChosenLength] = useState(10);
  const loaded = useLoaded(topic, loadTopic);
  const questions = loaded.state === 'there' ? loaded.value : null;
  const availableCount = questions?.length ?? Infinity;
  const length = chosenLength < availableCount ? chosenLength : Infinity;
  const start = async (): Promise<void> => {
    // If the questions fail to load, the form shows the error.
    const all = questions ?? (await loadTopic(topic).catch(() => null));
    const chosen = all && chooseQuestions(all, chosenLength, ({ lab, words }) => marksOf(lab).get(words));
    if (chosen) showRound(MULTI_LAB_ROUND_ID, createRound(topic, chosen));
  };
  return (
    <>
      <Heading>Prepare an interview</Heading>
      <p>
        Answer a question, compare with a good answer, and see it run. Easy questions come first, and those
        you did not know come back.
      </p>
      <fieldset className={styles.choices}>
        <legend>Route</legend>
        {TOPICS.map(({ id, title, labs }) => (
          <label key={id}>
            <input
              type="radio"
              name="topic"
              checked={id === topic}
              onChange={() => {
                setTopic(id);
              }}
            />
            <span>
              <b>{title}</b>{' '}
              {id === 'all'
                ? `${labs.length} labs`
                : `${labs.slice(0, NAMED_LAB_COUNT).map(titleOf).join(', ')} and ${labs.length - NAMED_LAB_COUNT} more`}
              <AnswerCounts labs={labs} />
            </span>
            {id !== 'all' && <Thumb labId={labs[0] ?? ''} />}
          </label>
        ))}
      </fieldset>
      <fieldset className={styles.choices} data-short>
        <legend>Length</legend>
        {ROUND_LENGTHS.filter((one) => one < availableCount || one === Infinity).map((one) => {
          const count = Math.min(one, availableCount);
          return (
            <label key={one}>
              <input
                type="radio"
                name="length"
                checked={one === length}
                onChange={() => {
                  setChosenLength(one);
                }}
              />
              <span>
                <b>
                  {one < Infinity ? `${one} questions` : `All ${questions ? String(availableCount) : ''}`}
                </b>{' '}
                {count < Infinity && `about ${count * MINUTES_PER_QUESTION} min`}
              </span>
            </label>
          );
        })}
      </fieldset>
      {loaded.state === 'failed' && <LoadError what="The list of questions" {...loaded} />}
      <div className={styles.marks}>
        <Button look="primary" onClick={() => void start()}>
          Start the round <ArrowRight size={18} aria-hidden="true" />
        </Button>
      </div>
    </>
  );
}

function AnswerCounts({ labs }: { labs: readonly string[] }) {
  const marks = labs.flatMap((lab) => [...marksOf(lab).values()]);
  const knownCount = marks.filter(({ is }) => is === 'knew').length;
  if (marks.length === 0) return null;
  return (
    <span className={styles.marked}>
      {knownCount > 0 && <span data-mark="knew">{knownCount} known </span>}
      {knownCount < marks.length && <span data-mark="again">{marks.length - knownCount} to ask again</span>}
    </span>
  );
}

/** One row of the guide editor: a candidate slide with its caption, task, question or goal, and speaker notes. */
import { Plus, Trash2, X } from 'lucide-react';
import type { GuideAnswer } from '../../../scenario/formats/guides/guide';
import { GUIDE_LIMITS } from '../../../scenario/formats/guides/guide-file';
import { announceOnMount } from '../../../ui/announce';
import { Button, IconButton } from '../../../ui/button';
import { formatSince } from '../../../drawing/text/format';
import { labelOf } from '../../state/run/naming';
import { SlideCard } from '../talk/slide-card';
import { deleteBookmark, renameBookmark } from '../timeline/bookmark-actions';
import styles from './dialogs.module.css';
import { isAuthorGraded, questionKey, type Question } from './make';
import { GoalForm } from './maker-goal';
import type { SlideRowProps } from './maker-row';

export function SlideRow(props: SlideRowProps) {
  const {
    place: candidate,
    index,
    bare: skeleton,
    fromUs,
    choice,
    choose,
    setTask,
    isSelected,
    select,
  } = props;
  const { us, bookmark, input } = candidate;
  const number = String(index + 1);
  const canHaveQuestion = index >= 0 && index + 1 < skeleton.stops.length;
  const hasPrompt =
    (input !== undefined && choice.task !== undefined) || (canHaveQuestion && choice.question !== undefined);
  const hasGoal = choice.goal !== undefined && !hasPrompt;
  const taskSwitch = input && !hasGoal && (
    <label className={styles.check}>
      <input
        type="checkbox"
        checked={choice.task !== undefined}
        onChange={({ target }) => {
          setTask(target.checked ? labelOf(input) : undefined);
        }}
      />
      Make “{labelOf(input)}” a task for the student
    </label>
  );
  if (index < 0) return <li className={styles.fault}>{taskSwitch}</li>;
  const caption = choice.caption ?? bookmark?.note ?? '';
  const prompts = [
    input && choice.task !== undefined && 'task',
    canHaveQuestion && choice.question && 'prediction',
    hasGoal && 'goal',
  ];
  return (
    <SlideCard
      {...{ isSelected, select }}
      number={index + 1}
      heading={
        <>
          <b>At {formatSince(us)}</b> {['', ...prompts.filter(Boolean)].join(' · ')}
        </>
      }
      summary={caption}
      tools={
        bookmark && (
          <IconButton
            label="Delete slide"
            look="ghost"
            icon={<Trash2 size={16} />}
            onClick={() => {
              deleteBookmark(bookmark);
            }}
          />
        )
      }
    >
      <label>
        <span>Caption</span>
        <input
          value={caption}
          placeholder="What happens here?"
          maxLength={GUIDE_LIMITS.caption}
          onChange={({ target }) => {
            choose({ caption: target.value });
          }}
          onBlur={({ target }) => {
            if (bookmark && target.value !== bookmark.note) void renameBookmark(bookmark, target.value);
          }}
        />
      </label>
      {taskSwitch}
      {input && choice.task !== undefined && (
        <label>
          <span>The task in your words</span>
          <input
            value={choice.task}
            maxLength={GUIDE_LIMITS.caption}
            onChange={({ target }) => {
              choose({ task: target.value });
            }}
          />
        </label>
      )}
      {canHaveQuestion && !hasGoal && <Prediction {...props} />}
      {!hasPrompt && fromUs < us && (index > 0 || !canHaveQuestion || hasGoal) && <GoalForm {...props} />}
      <details>
        <summary>Notes for a speaker{choice.notes ? ' (written)' : ''}</summary>
        <textarea
          aria-label={`Notes for a speaker at slide ${number}`}
          rows={3}
          value={choice.notes ?? ''}
          maxLength={GUIDE_LIMITS.notes}
          onChange={({ target }) => {
            choose({ notes: target.value });
          }}
        />
      </details>
    </SlideCard>
  );
}

const blankAnswer = (isRight: boolean): GuideAnswer => ({ text: '', when: [{ isRight }] });
const BLANK_QUESTION: Question = { asks: '', answers: [blankAnswer(true), blankAnswer(false)] };

function Prediction({
  index,
  offered: suggestions,
  choice: { question, right: originalAnswer },
  choose,
}: SlideRowProps) {
  const isOwn = question !== undefined && isAuthorGraded(question);
  const chosenIndex =
    suggestions?.findIndex((one) => question && questionKey(one) === questionKey(question)) ?? -1;
  const currentAnswer = suggestions?.[chosenIndex]?.right;
  const textOf = (answer: number): string => question?.answers[answer]?.text ?? '';
  const wording = question && (
    <div className={styles.list}>
      <label>
        <span>Question</span>
        <input
          value={question.asks}
          maxLength={GUIDE_LIMITS.caption}
          onChange={({ target }) => {
            choose({ question: { ...question, asks: target.value } });
          }}
        />
      </label>
      <Answers question={question} isOwn={isOwn} choose={choose} />
    </div>
  );
  return (
    <>
      <label>
        <span>Prediction</span>
        <select
          aria-label={`Prediction at slide ${index + 1}`}
          value={isOwn ? 'own' : chosenIndex < 0 && question ? 'other' : chosenIndex}
          onChange={({ target: { value } }) => {
            const one = suggestions?.[Number(value)];
            choose({
              question: value === 'own' ? BLANK_QUESTION : one && { asks: one.asks, answers: one.answers },
              right: one?.right,
            });
          }}
        >
          <option value={-1}>No question</option>
          {question && !isOwn && chosenIndex < 0 && <option value="other">{question.asks}</option>}
          <option value="own">A question of my own…</option>
          {suggestions?.map(({ asks }, i) => (
            <option key={i} value={i}>
              {asks}
            </option>
          ))}
        </select>
      </label>
      {isOwn && wording}
      {question && !isOwn && (
        <>
          <p className={styles.hint} role="status" ref={announceOnMount}>
            Correct answer, by the next slide:{' '}
            <b>{currentAnswer === undefined ? (suggestions ? 'none' : '…') : textOf(currentAnswer)}</b>
          </p>
          {currentAnswer !== undefined &&
            originalAnswer !== undefined &&
            currentAnswer !== originalAnswer && (
              <p className={styles.error} role="alert">
                The answer was “{textOf(originalAnswer)}” when you chose this question. The slides have
                changed since.
              </p>
            )}
          <details>
            <summary>Reword the question and its answers</summary>
            {wording}
          </details>
        </>
      )}
    </>
  );
}

function Answers({
  question,
  isOwn,
  choose,
}: { question: Question; isOwn: boolean } & Pick<SlideRowProps, 'choose'>) {
  const { answers } = question;
  const set = (to: readonly GuideAnswer[]): void => {
    choose({ question: { ...question, answers: to } });
  };
  return (
    <div className={styles.list}>
      {isOwn && <p className={styles.hint}>Mark the right answer. The run does not check it.</p>}
      {answers.map((answer, i) => {
        const isRight = answer.when.some((fact) => 'isRight' in fact && fact.isRight);
        return (
          <div key={i} className={styles.check}>
            {isOwn && (
              <input
                type="radio"
                aria-label={`Answer ${i + 1} is right`}
                checked={isRight}
                onChange={() => {
                  set(answers.map(({ text }, k) => ({ ...blankAnswer(k === i), text })));
                }}
              />
            )}
            <input
              aria-label={`Answer ${i + 1}`}
              value={answer.text}
              maxLength={GUIDE_LIMITS.title}
              onChange={({ target }) => {
                set(answers.with(i, { ...answer, text: target.value }));
              }}
            />
            {isOwn && !isRight && answers.length > 2 && (
              <IconButton
                look="ghost"
                label={`Remove answer ${i + 1}`}
                icon={<X size={14} aria-hidden="true" />}
                onClick={() => {
                  set(answers.toSpliced(i, 1));
                }}
              />
            )}
          </div>
        );
      })}
      {isOwn && answers.length < GUIDE_LIMITS.answers && (
        <Button
          onClick={() => {
            set([...answers, blankAnswer(false)]);
          }}
        >
          <Plus size={14} aria-hidden="true" /> Add an answer
        </Button>
      )}
    </div>
  );
}

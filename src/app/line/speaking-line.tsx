import { Undo2 } from 'lucide-react';
import { useEffect } from 'react';
import type { Told } from '../../protocol/messages';
import { labEntries } from '../../labs/index';
import { Button } from '../../ui/button';
import { classes } from '../../ui/classes';
import { ActionButtons } from '../canvas/action-buttons';
import { useBarPlace } from '../canvas/bar-place';
import { ShowMe } from '../guide/show-me';
import { useHistory } from '../run/history';
import { undo } from '../run/log-changes';
import { healRefusal } from '../run/open-clips';
import { useLab } from '../run/store';
import { useShare } from '../share/state';
import { askWhy } from '../why/why-store';
import { BreakButton } from './break-button';
import { CureButton } from './cure-button';
import { followLine, useHeldLine } from './held-line';
import { lossesIn } from './pointed';
import styles from './speaking-line.module.css';
import { StepByStepButton, StepThroughButton } from './step-buttons';
import { StepLine } from './step-line';
import { Words } from './words';

/** One to two sentences: what this is and what to break first, and then what followed from what was done last. */
export function SpeakingLine() {
  useEffect(followLine, []);
  const told = useHeldLine(({ held }) => held?.told ?? null);
  const isAtThing = useBarPlace((bar) => bar.isAtThing);
  const selection = useLab((state) => state.selection);
  const step = useLab((state) => state.step);
  // The moment of a link has a line of its own.
  const isReplaying = useShare(({ replayingUs }) => replayingUs !== null);
  return (
    <section className={styles.line} aria-label="What happens">
      {step ? <StepLine step={step} /> : told ? <Telling told={told} /> : !isReplaying && <Invitation />}
      {!isAtThing && selection && selection.kind !== 'message' && (
        <div className={styles.actions}>
          <b className={styles.whose}>
            {selection.kind === 'node' ? selection.id : `${selection.from} ↔ ${selection.to}`}
          </b>
          <ActionButtons about={selection} />
        </div>
      )}
    </section>
  );
}

function Invitation() {
  const lab = useLab((state) => state.lab);
  const summary = useLab((state) => labEntries.find(({ id }) => id === state.labId)?.summary ?? '');
  const hasArrived = useShare((share) => share.hasArrived);
  const isOwn = useShare(({ home }) => home?.lab !== lab);
  const isLoading = useLab(({ missing }) => !hasArrived && !missing);
  if (isLoading) return <p className={classes(styles.words, styles.try)}>Loading…</p>;
  return (
    <>
      <p className={styles.words}>
        {lab?.invitation ? (
          <>
            {lab.invitation.is} <span className={styles.try}>{lab.invitation.try}</span>
          </>
        ) : lab && isOwn ? (
          <>
            {lab.scenario.title}. <span className={styles.try}>Click a part to break it.</span>
          </>
        ) : (
          summary
        )}
      </p>
      <div className={styles.buttons}>
        <ShowMe />
        <StepByStepButton />
        <BreakButton isFirst />
      </div>
    </>
  );
}

function Telling({ told }: { told: Told }) {
  const last = useHistory(({ past }) => past.at(-1)?.words);
  const isHealed = useLab((state) => healRefusal(state) !== null);
  const why = whyOf(told);
  return (
    <>
      <p className={styles.words}>
        <Words parts={told.parts} isBad={told.tone === 'bad'} />
      </p>
      <div className={styles.buttons}>
        {last !== undefined && (
          <Button onClick={() => void undo()} title={`Undo ${last}`}>
            <Undo2 size={16} aria-hidden="true" /> Undo
          </Button>
        )}
        {why && (
          <Button className={styles.why} onClick={why}>
            Why?
          </Button>
        )}
        <StepThroughButton input={told.aboutInput} />
        {isHealed ? <BreakButton /> : <CureButton />}
      </div>
    </>
  );
}

/** The question that belongs to the line: about its event, else about one of its lost requests, else about its first node. */
function whyOf({ parts, tone }: Told): (() => void) | null {
  const links = parts.flatMap(({ link }) => (link ? [link] : []));
  const event = links.find((link) => 'event' in link);
  if (event) return () => void askWhy({ about: 'event', event: event.event });
  const requests = links.find((link) => 'asked' in link);
  if (requests && tone !== 'good') return () => void askWhy(lossesIn(requests));
  const node = links.find((link) => 'node' in link);
  return node ? () => void askWhy({ about: 'node', node: node.node }) : null;
}

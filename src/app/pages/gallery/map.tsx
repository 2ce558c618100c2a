/** The map of all labs on the front page, grouped into routes (sequences of labs), with the user's progress. */
import { ArrowRight, Check, ChevronDown } from 'lucide-react';
import { useRef, useState, type ReactNode } from 'react';
import { Link } from 'wouter';
import { entriesOf } from '../../../labs/index';
import { labToGoOn, ROUTES } from '../../../labs/routes';
import { doneLabs, lastVisit, useProgress } from '../../features/progress/store';
import { LabLink } from './lab-link';
import styles from './map.module.css';

/** A lab is previewed after the pointer has rested on it this long, so that labs it merely crosses are not. */
const HOVER_DELAY_MS = 180;
/** The number of labs that a folded route shows. */
const COLLAPSED_LAB_COUNT = 5;
const [START, ...OTHER_ROUTES] = ROUTES;

interface MapProps {
  /** Ids of the labs that match a search; null without a search. */
  matches: readonly string[] | null;
  /** Called when the pointer or the focus rests on a lab. */
  onRest: (labId: string) => void;
}

/** All labs: *Start here* on one line, and the other routes in columns. */
export function LabMap({ matches, onRest }: MapProps) {
  useProgress();
  const done = doneLabs();
  const place = lastVisit();
  const next = entriesOf([labToGoOn(done, place?.lab) ?? '']).at(0);
  const timer = useRef<number>(undefined);
  const leave = (): void => {
    clearTimeout(timer.current);
  };
  const stops = (ids: readonly string[]): ReactNode =>
    entriesOf(ids).map((lab, index) => {
      const rest = (): void => {
        leave();
        timer.current = window.setTimeout(onRest, HOVER_DELAY_MS, lab.id);
      };
      const [isDone, isMatch] = [done.includes(lab.id), matches?.includes(lab.id)];
      return (
        <li key={lab.id} data-state={isDone ? 'done' : lab === next ? 'next' : 'open'} data-match={isMatch}>
          <i aria-hidden="true">
            {isDone ? <Check size={14} strokeWidth={3} /> : ids === START.labs && index + 1}
          </i>
          <LabLink
            lab={lab}
            aria-current={lab === next && 'step'}
            onPointerMove={rest}
            onPointerLeave={leave}
            onFocus={rest}
            onBlur={leave}
          >
            <span className="visually-hidden">
              {isDone && ', done'}
              {isMatch && ', matches the search'}
            </span>
          </LabLink>
        </li>
      );
    });
  const doneOf = (ids: readonly string[]): number => ids.filter((id) => done.includes(id)).length;
  const started = doneOf(START.labs);
  return (
    <nav className={styles.map} aria-label="All labs">
      <section className={styles.start}>
        <header>
          <h2>{START.title}</h2>
          <p>
            {START.labs.length} labs, about three minutes each.
            {started > 0 && ` You have done ${started} of them.`}
          </p>
          <Link href={`/${next?.id ?? 'interview'}`} className={styles.go}>
            {next
              ? `${place || done.length > 0 ? 'Go on' : 'Start'}: ${next.title}`
              : 'All done: test yourself'}
            <ArrowRight size={18} aria-hidden="true" />
          </Link>
        </header>
        <ol>{stops(START.labs)}</ol>
      </section>
      {OTHER_ROUTES.map((route) => (
        <Route
          key={route.id}
          {...route}
          done={doneOf(route.labs)}
          wanted={route.labs
            .slice(COLLAPSED_LAB_COUNT)
            .filter((id) => (matches ?? [next?.id]).includes(id))
            .join()}
          stops={stops}
        />
      ))}
    </nav>
  );
}

interface RouteProps {
  title: string;
  labs: readonly string[];
  done: number;
  /**
   * The joined ids of the collapsed labs that match the search or come next. The route expands to show them, until the
   * user collapses it.
   */
  wanted: string;
  stops: (ids: readonly string[]) => ReactNode;
}

function Route({ title, labs, done, wanted, stops }: RouteProps) {
  const [choice, setChoice] = useState({ isOpen: false, wanted: '' });
  const isOpen = choice.isOpen || (wanted !== '' && wanted !== choice.wanted);
  return (
    <section>
      <header>
        <h2>{title}</h2>
        <p>
          {done} of {labs.length}
          <span className="visually-hidden"> done</span>
        </p>
      </header>
      <ol>{stops(isOpen ? labs : labs.slice(0, COLLAPSED_LAB_COUNT))}</ol>
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => {
          setChoice({ isOpen: !isOpen, wanted });
        }}
      >
        {isOpen ? 'Fewer' : `${labs.length - COLLAPSED_LAB_COUNT} more`}
        <span className="visually-hidden"> in {title}</span>
        <ChevronDown size={16} aria-hidden="true" />
      </button>
    </section>
  );
}

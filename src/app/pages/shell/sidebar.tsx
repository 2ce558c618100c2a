/** The searchable list of labs. */
import { Check, CircleAlert } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import { navigate } from 'wouter/use-hash-location';
import { entriesOf, labEntries } from '../../../labs/index';
import { ROUTES } from '../../../labs/routes';
import { Button } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { Tip } from '../../../ui/tip';
import { formatMoment } from '../../../drawing/text/format';
import { openSavedRuns, openFailureSearch } from '../../state/dialogs';
import { restartWithKnobs } from '../../state/run/baseline';
import { doneLabs, useProgress } from '../../features/progress/store';
import { controller } from '../../state/run/controller';
import { NONE, useLab } from '../../state/run/store';
import { searchLabs } from '../../features/search/search';
import { editCopy } from '../../features/open-system/edit-copy';
import { Outcomes } from './outcomes';
import styles from './sidebar.module.css';

/**
 * Lists the labs by route, or the search results with the best first. The current lab also lists its presets, outcomes
 * and invariants.
 */
export function Sidebar({ onLeave }: { onLeave?: () => void }) {
  const [text, setText] = useState('');
  const labId = useLab((state) => state.labId);
  useProgress();
  const done = doneLabs();
  const matches = text.trim() === '' ? null : searchLabs(text);
  const groups = matches
    ? [{ title: `${matches.length} of ${labEntries.length} labs`, labs: matches.map(({ lab }) => lab) }]
    : ROUTES.map(({ title, labs }) => ({ title, labs: entriesOf(labs) }));
  return (
    <nav className={styles.sidebar} aria-label="Labs">
      <input
        type="search"
        className={styles.search}
        placeholder={`Search ${labEntries.length} labs`}
        aria-label="Search labs"
        value={text}
        onChange={(event) => {
          setText(event.target.value);
        }}
        onKeyDown={({ key, nativeEvent }) => {
          const best = matches?.at(0);
          if (key !== 'Enter' || nativeEvent.isComposing || !best) return;
          navigate(best.target.path);
          onLeave?.();
        }}
      />
      {groups.map(({ title, labs }) => (
        <section key={title}>
          <h2 className={styles.heading}>{title}</h2>
          <ul>
            {labs.map((lab) => (
              <li key={lab.id}>
                <Link
                  href={`/${lab.id}`}
                  className={classes(styles.lab, lab.id === labId && styles.current)}
                  aria-current={lab.id === labId ? 'page' : undefined}
                  onClick={onLeave}
                >
                  {lab.title}
                  {done.includes(lab.id) && <Check size={14} role="img" aria-label="done" />}
                  {matches && <small>{lab.question}</small>}
                </Link>
                {matches
                  ?.find((hit) => hit.lab === lab)
                  ?.variants.map(({ title: name, path }) => (
                    <Link
                      key={path}
                      href={path}
                      className={classes(styles.lab, styles.variant)}
                      onClick={onLeave}
                    >
                      {name}
                    </Link>
                  ))}
                {lab.id === labId && <CurrentLabEntries onLeave={onLeave} />}
              </li>
            ))}
          </ul>
        </section>
      ))}
      {matches?.length === 0 && <p className={styles.noMatch}>No lab matches “{text}”.</p>}
    </nav>
  );
}

/** The entries of the current lab. The list scrolls to them when they appear. */
function CurrentLabEntries({ onLeave }: { onLeave?: () => void }) {
  const container = useRef<HTMLDivElement>(null);
  const loaded = useLab((state) => state.opened !== null);
  useEffect(() => {
    // The menu gets its height a moment after its content.
    const frame = requestAnimationFrame(() => {
      if (loaded) container.current?.parentElement?.scrollIntoView({ block: 'nearest' });
    });
    return () => {
      cancelAnimationFrame(frame);
    };
  }, [loaded]);
  return (
    <div ref={container} className={styles.labEntries}>
      <Presets onLeave={onLeave} />
      <Outcomes onLeave={onLeave} />
      <Invariants />
    </div>
  );
}

function Presets({ onLeave }: { onLeave?: () => void }) {
  const presets = useLab((state) => state.lab?.presets) ?? NONE;
  return (
    <section>
      <h3 className={styles.heading}>Start from</h3>
      <div className={styles.presets}>
        {presets.map(({ id, title, help, knobs }) => (
          <Tip key={id} text={help}>
            <Button
              size="small"
              look="ghost"
              className={styles.preset}
              onClick={() => {
                void restartWithKnobs(knobs);
                onLeave?.();
              }}
            >
              {title}
            </Button>
          </Tip>
        ))}
        <Button
          size="small"
          look="ghost"
          className={styles.preset}
          onClick={() => {
            onLeave?.();
            openSavedRuns();
          }}
        >
          Recent runs…
        </Button>
        <Button size="small" look="ghost" className={styles.preset} onClick={editCopy}>
          Edit a copy
        </Button>
      </div>
    </section>
  );
}

/**
 * The invariants of the lab. Clicking a violated one seeks to the violation. Clicking any other searches for a run that
 * violates it.
 */
function Invariants() {
  const invariants = useLab((state) => state.opened?.invariants) ?? NONE;
  const states = useLab((state) => state.invariants);
  if (invariants.length === 0) return null;
  return (
    <section>
      <h3 className={styles.heading}>Invariants</h3>
      <ul>
        {invariants.map(({ id, title, explain }) => {
          const state = states.find((one) => one.id === id);
          const isViolated = (state?.brokenAtUs ?? -1) >= 0;
          return (
            <li key={id}>
              <Tip text={isViolated ? `${explain} Violated: ${state?.says ?? ''}` : explain}>
                <button
                  type="button"
                  className={classes(styles.invariant, isViolated ? styles.violated : styles.holds)}
                  onClick={() => {
                    if (isViolated) void controller.seek(state?.brokenAtUs ?? 0);
                    else openFailureSearch(`invariant:${id}`);
                  }}
                >
                  {isViolated ? (
                    <CircleAlert size={14} aria-hidden="true" />
                  ) : (
                    <Check size={14} aria-hidden="true" />
                  )}
                  <span>
                    {title}
                    {isViolated && <small>violated at {formatMoment(state?.brokenAtUs ?? 0)}</small>}
                  </span>
                </button>
              </Tip>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

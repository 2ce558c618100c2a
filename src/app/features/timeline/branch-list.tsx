/**
 * The list of the run's branches (alternative input histories). The user can switch to, rename, compare or delete one.
 */
import { ChartSpline, Pencil, Trash2 } from 'lucide-react';
import { useId, useState } from 'react';
import type { Branch, InputLog } from '../../../protocol/messages';
import { sharedUntilUs } from '../../../run/shared/log';
import { announceOnMount } from '../../../ui/announce';
import { Button, IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { formatMoment, formatSince } from '../../../drawing/text/format';
import { controller } from '../../state/run/controller';
import { changeLog } from '../../state/run/log-changes';
import { compareWith, stopComparing } from '../../state/run/overlay';
import { describeDivergence } from '../../state/run/divergence';
import { useLab } from '../../state/run/store';
import { useTypedText } from '../../state/storage/typed';
import styles from './branches.module.css';

export function BranchList() {
  const log = useLab((state) => state.log);
  return (
    <>
      {log && (
        <ul className={styles.list}>
          {log.branches.map((branch) => (
            <BranchRow key={branch.id} log={log} branch={branch} />
          ))}
        </ul>
      )}
      {log?.branches.length === 1 && (
        <p className={styles.facts}>
          Go back in time and change something: the previous future stays here as a branch.
        </p>
      )}
      <DivergenceNote />
    </>
  );
}

function BranchRow({ log, branch }: { log: InputLog; branch: Branch }) {
  const [renaming, setRenaming] = useState(false);
  const headUs = useLab((state) => (branch.id === log.current ? state.headUs : branch.headUs));
  const current = branch.id === log.current;
  if (renaming) {
    return (
      <li>
        <Rename
          branch={branch}
          onDone={() => {
            setRenaming(false);
          }}
        />
      </li>
    );
  }
  return (
    <li className={classes(styles.branch, current && styles.current)}>
      <button
        type="button"
        className={styles.name}
        aria-current={current || undefined}
        title={current ? 'The branch on screen' : `Switch to ${branch.title}`}
        onClick={() => {
          if (!current) void controller.switchBranch(branch.id);
        }}
      >
        <span className={styles.title}>{branch.title}</span>
        <span className={styles.facts}>{describeBranch(log, branch, headUs)}</span>
      </button>
      <BranchButtons
        branch={branch}
        current={current}
        last={log.branches.length === 1}
        onRename={() => {
          setRenaming(true);
        }}
      />
    </li>
  );
}

function describeBranch(log: InputLog, { id, parentId, forkAtUs }: Branch, headUs: number): string {
  const parent = log.branches.find((one) => one.id === parentId);
  const from = parent ? `left ${parent.title} at ${formatMoment(forkAtUs)}, ` : '';
  return `${from}${id === log.current ? 'on screen, ' : ''}run to ${formatSince(headUs)}`;
}

function BranchButtons({
  branch: { id, title },
  current,
  last,
  onRename,
}: {
  branch: Branch;
  current: boolean;
  last: boolean;
  onRename: () => void;
}) {
  const compared = useLab((state) => state.overlay?.branch === id);
  const isExperimentComparing = useLab((state) => state.trial?.beside != null);
  return (
    <div className={styles.buttons}>
      {!current && (
        <IconButton
          label={compared ? `Stop comparing with ${title}` : `Compare with ${title}`}
          look={compared ? 'chosen' : 'ghost'}
          size="small"
          aria-pressed={compared}
          refusal={isExperimentComparing ? 'The experiment already compares two runs.' : null}
          icon={<ChartSpline size={14} />}
          onClick={() => {
            if (compared) stopComparing();
            else void compareWith(id);
          }}
        />
      )}
      <IconButton
        label={`Rename ${title}`}
        look="ghost"
        size="small"
        icon={<Pencil size={14} />}
        onClick={onRename}
      />
      <IconButton
        label={`Delete ${title}`}
        look="ghost"
        size="small"
        refusal={last ? 'The last branch cannot be deleted.' : null}
        icon={<Trash2 size={14} />}
        onClick={() => void changeLog(`delete branch ${title}`, { kind: 'discard', branch: id })}
      />
    </div>
  );
}

function Rename({ branch: { id, title }, onDone }: { branch: Branch; onDone: () => void }) {
  const field = useId();
  const labId = useLab((state) => state.labId);
  const [name, setName] = useTypedText('branches', `${labId} ${id} ${title}`, title);
  return (
    <form
      className={styles.rename}
      onSubmit={(event) => {
        event.preventDefault();
        setName(title);
        if (name.trim() !== '' && name !== title) {
          void changeLog(`rename ${title}`, { kind: 'rename', branch: id, title: name });
        }
        onDone();
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        onDone();
      }}
    >
      <label htmlFor={field} className="visually-hidden">
        Name of the branch
      </label>
      <input
        id={field}
        className={styles.field}
        value={name}
        onChange={({ target }) => {
          setName(target.value);
        }}
        maxLength={60}
        autoComplete="off"
        ref={selectText}
      />
      <Button type="submit" size="small">
        Rename
      </Button>
    </form>
  );
}

function selectText(field: HTMLInputElement | null): void {
  field?.select();
}

/** The time at which the compared branch diverges from the current one, in words. */
function DivergenceNote() {
  const overlay = useLab((state) => state.overlay);
  const log = useLab((state) => state.log);
  const currentTitle = log?.branches.find(({ id }) => id === log.current)?.title ?? '';
  if (!overlay || !log) return null;
  const { title, divergence } = overlay;
  const sharedUs = sharedUntilUs(log, log.current, overlay.branch);
  return (
    <div className={styles.divergenceNote} role="status" ref={announceOnMount}>
      {divergence ? (
        describeDivergence(divergence, `“${currentTitle}”`, `“${title}”`).map((line) => (
          <p key={line}>{line}</p>
        ))
      ) : (
        <p>
          “{title}” is dashed on the charts. Looking for the first difference after {formatMoment(sharedUs)}…
        </p>
      )}
    </div>
  );
}

import { CircleAlert } from 'lucide-react';
import { formatSince } from '../../ui/format';
import { awaitsGuess, useGuide } from '../state/guide';
import { pointing } from '../state/pointed';
import { MenuButton } from '../state/loading/menus';
import { controller } from '../state/run/controller';
import { NONE, notify, useLab } from '../state/run/store';
import { showChain } from '../state/why/store';
import styles from './view-area.module.css';

interface Moment {
  brokenAtUs: number;
  brokenAtEvent: number;
}

/** Goes to the moment at which a promise broke, and lights all that took part. */
async function showBreak({ brokenAtUs, brokenAtEvent }: Moment): Promise<void> {
  const { us } = useLab.getState().position;
  notify('This is the moment at which the promise broke.', 'calm', {
    title: `Back to ${formatSince(us)}`,
    run: () => void controller.seek(us),
  });
  await controller.seek(brokenAtUs, brokenAtEvent);
  await showChain({ about: 'event', event: brokenAtEvent });
}

/** Says that promises are broken, and shows how they broke. */
export function PromiseBadge() {
  const known = useLab((state) => state.opened?.invariants) ?? NONE;
  const broken = useLab((state) => state.invariants).filter(({ brokenAtUs }) => brokenAtUs >= 0);
  const isSecret = useGuide(awaitsGuess);
  const newest = broken.toSorted((a, b) => a.brokenAtUs - b.brokenAtUs).at(-1);
  if (!newest || isSecret) return null;
  const titleOf = (id: string): string => known.find((one) => one.id === id)?.title ?? id;
  const mark = <CircleAlert size={16} aria-hidden="true" />;
  if (broken.length === 1) {
    return (
      <button
        type="button"
        className={styles.badge}
        title={`${titleOf(newest.id)}: ${newest.says} Click to see how it broke.`}
        onClick={() => void showBreak(newest)}
        {...pointing({ event: newest.brokenAtEvent })}
      >
        {mark}{' '}
        <span>
          Promise broken
          <span>
            {' '}
            at {formatSince(newest.brokenAtUs)}: “{titleOf(newest.id)}”
          </span>
        </span>
      </button>
    );
  }
  return (
    <MenuButton
      button={
        <button type="button" className={styles.badge}>
          {mark}{' '}
          <span>
            Promises broken
            <span>
              : “{titleOf(newest.id)}” and {broken.length - 1} more
            </span>
          </span>
        </button>
      }
      side="bottom"
      align="end"
      groups={() => [
        {
          title: 'See how it broke',
          items: broken.map((one) => ({
            id: one.id,
            title: `${titleOf(one.id)}, ${formatSince(one.brokenAtUs)}`,
            note: one.says,
            run: () => void showBreak(one),
          })),
        },
      ]}
    />
  );
}

/** The toolbar of the sequence diagram. */
import { Minus, Plus } from 'lucide-react';
import { useMemo } from 'react';
import { Button, IconButton } from '../../../ui/button';
import { formatSpan } from '../../../drawing/text/format';
import { PopoverButton } from '../../state/loading/popover-button';
import { unusedNodes } from '../../state/lesson/unused';
import { NONE, useLab } from '../../state/run/store';
import { WhyButton } from '../why-button';
import { HEADER_PX } from './geometry';
import { typesIn } from './rows';
import styles from './space-time.module.css';
import { useSpaceTime, zoomBy } from './store';

const ZOOM_FACTOR = 1.6;

/** The buttons for zoom, following, filters, the text version, and *Why?*. */
export function Tools({
  showsText,
  onShowsText,
}: {
  showsText: boolean;
  onShowsText: (showsText: boolean) => void;
}) {
  const follows = useSpaceTime((spaceTime) => spaceTime.follows);
  const spanUs = useSpaceTime((spaceTime) => (spaceTime.height - HEADER_PX) * spaceTime.usPerPx);
  return (
    <div className={styles.tools} role="group" aria-label="Sequence diagram tools">
      <IconButton
        label="Show more time"
        size="small"
        icon={<Minus size={14} />}
        onClick={() => {
          zoomBy(1 / ZOOM_FACTOR);
        }}
      />
      <IconButton
        label="Show less time"
        size="small"
        icon={<Plus size={14} />}
        onClick={() => {
          zoomBy(ZOOM_FACTOR);
        }}
      />
      <span className={styles.span}>{spanUs > 0 ? formatSpan(spanUs) : ''}</span>
      <Button
        size="small"
        look={follows ? 'plain' : 'ghost'}
        aria-pressed={follows}
        onClick={() => {
          useSpaceTime.setState({ follows: !follows });
        }}
      >
        Follow
      </Button>
      <FilterMenu />
      <Button
        size="small"
        look={showsText ? 'plain' : 'ghost'}
        aria-pressed={showsText}
        onClick={() => {
          onShowsText(!showsText);
        }}
      >
        In words
      </Button>
      <SelectedEventWhyButton />
    </div>
  );
}

/** The button *Why?* for the selected event. */
function SelectedEventWhyButton() {
  const chosen = useSpaceTime((spaceTime) => spaceTime.chosen);
  if (!chosen) return null;
  const { event, entry, text } = chosen;
  return <WhyButton className={styles.why} ask={{ about: 'event', event, entry }} about={text} />;
}

/** The set with an element added, or removed if it was there. */
function toggleInSet<T>(set: ReadonlySet<T>, one: T): Set<T> {
  const next = new Set(set);
  if (!next.delete(one)) next.add(one);
  return next;
}

function FilterMenu() {
  const data = useSpaceTime((spaceTime) => spaceTime.data);
  const hiddenTypes = useSpaceTime((spaceTime) => spaceTime.types);
  const hiddenNodes = useSpaceTime((spaceTime) => spaceTime.nodes);
  const collapsed = useSpaceTime((spaceTime) => spaceTime.collapsed);
  const unused = useLab(unusedNodes);
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const summaries = useLab((state) => state.summaries);
  const types = useMemo(() => (data ? typesIn(data) : []), [data]);
  const hiddenCount = hiddenTypes.size + hiddenNodes.size;
  return (
    <PopoverButton
      title="Filter"
      below={{ className: styles.filter, align: 'start' }}
      button={
        <Button size="small" look={hiddenCount > 0 ? 'chosen' : 'ghost'}>
          {hiddenCount > 0 ? `Filter: ${hiddenCount} left out` : 'Filter'}
        </Button>
      }
    >
      <fieldset>
        <legend>Messages</legend>
        {[...new Set([...types, ...hiddenTypes])].map((type) => (
          <label key={type}>
            <input
              type="checkbox"
              checked={!hiddenTypes.has(type)}
              onChange={() => {
                useSpaceTime.setState({ types: toggleInSet(hiddenTypes, type) });
              }}
            />
            {type}
          </label>
        ))}
      </fieldset>
      <fieldset>
        <legend>Nodes</legend>
        {nodes.map(({ id }, i) =>
          (summaries[id]?.life ?? 'absent') === 'absent' || unused.includes(id) ? null : (
            <label key={id}>
              <input
                type="checkbox"
                checked={!hiddenNodes.has(i)}
                onChange={() => {
                  useSpaceTime.setState({ nodes: toggleInSet(hiddenNodes, i) });
                }}
              />
              {id}
            </label>
          ),
        )}
      </fieldset>
      <label>
        <input
          type="checkbox"
          checked={collapsed}
          onChange={() => {
            useSpaceTime.setState({ collapsed: !collapsed });
          }}
        />
        Collapse runs of timers and work
      </label>
    </PopoverButton>
  );
}

/** The popover with the settings of the selected link: timeout, attempts, share of requests and network delay. */
import { Trash2, X } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import { cardOf } from '../../../scenario/cards/cards';
import { valuesOf } from '../../../builder/kinds';
import {
  callFacts,
  setCall,
  setCarried,
  setDelay,
  wireOf,
  type CallFacts,
} from '../../../builder/link-settings';
import type { DrawnLink } from '../../../builder/links';
import { routeOn, setRoute } from '../../../builder/routes';
import { onOff } from '../../../kernel/shared/params';
import { Button, IconButton } from '../../../ui/button';
import { removeSelected } from './actions';
import { tryEdit, select, useBuilder } from './context';
import { Field, NumberField } from './fields';
import { kinds } from '../../state/kinds';
import { RouteFields } from './route-fields';
import styles from './settings.module.css';

const DURATION_SPEC = { unit: 'ms', min: 0, max: 600_000 };
const COUNT_SPEC = { unit: '', min: 1, integer: true };
const LATENCY_SPEC = {
  ...DURATION_SPEC,
  title: 'Network latency',
  help: 'The time that a message takes, one way.',
};
const FRACTION_SPEC = {
  title: 'Fraction',
  help: 'The fraction of requests that make this call.',
  unit: '%',
  min: 0,
  max: 100,
};
const CALL_SPECS = {
  timeoutMs: { ...DURATION_SPEC, title: 'Timeout', help: 'How long one attempt may take. 0 sets no limit.' },
  attempts: { ...COUNT_SPEC, title: 'Attempts', help: 'The first attempt and its retries.', max: 10 },
  connections: {
    ...COUNT_SPEC,
    title: 'Bulkhead',
    help: 'The maximum number of concurrent calls on this link. Further calls are rejected at once.',
    max: 1000,
  },
};
const OPTIONAL_SPEC = onOff({
  title: 'Optional',
  help: 'The request continues when this call fails.',
  default: false,
});
const PARALLEL_SPEC = onOff({
  title: 'Parallel',
  help: 'All calls with this switch start in parallel.',
  default: false,
});

/** Puts the bar below the cards of its link, or above them, and keeps it in the window. */
function positionAtLink(bar: HTMLElement, cardNames: readonly string[]): void {
  const handleBox = document.querySelector('[data-canvas] [aria-expanded="true"]')?.getBoundingClientRect();
  if (!handleBox) return;
  const { offsetWidth: width, offsetHeight: height } = bar;
  const boxes = cardNames.map(
    (name) => document.querySelector(`[data-card="${name}"]`)?.getBoundingClientRect() ?? handleBox,
  );
  const candidateTops = [
    Math.max(...boxes.map((box) => box.bottom)) + 12,
    Math.min(...boxes.map((box) => box.top)) - height - 12,
    handleBox.bottom + 12,
  ];
  const top = candidateTops.find((y) => y > 0 && y + height < innerHeight) ?? handleBox.top - height - 12;
  bar.style.setProperty(
    '--x',
    `${Math.max(8, Math.min(innerWidth - width - 8, handleBox.x + (handleBox.width - width) / 2))}px`,
  );
  bar.style.setProperty('--y', `${Math.max(8, top)}px`);
}

export function LinkBar({ link }: { link: DrawnLink }) {
  const builder = useBuilder();
  const { scenario, limits, apply } = builder;
  const bar = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (bar.current) positionAtLink(bar.current, [link.from, link.to]);
  }, [link.from, link.to]);
  useEffect(() => bar.current?.focus(), []);
  const facts = callFacts(kinds, scenario, link);
  return (
    <section
      ref={bar}
      className={styles.bar}
      tabIndex={-1}
      aria-label={`Settings of the link from ${link.from} to ${link.to}`}
    >
      <header className={styles.head}>
        <h2>
          {link.from} → {link.to}
        </h2>
        <RequestTypeButtons link={link} />
        <IconButton
          look="ghost"
          label="Delete the link"
          icon={<Trash2 size={16} />}
          onClick={() => {
            removeSelected(builder);
          }}
        />
        <IconButton
          look="ghost"
          label="Close"
          icon={<X size={16} />}
          onClick={() => {
            select();
          }}
        />
      </header>
      <RouteFields link={link} />
      <div className={facts ? styles.columns : undefined}>
        {facts && <CallFields link={link} facts={facts} />}
        {!limits && link.type !== 'members' && (
          <NumberField
            spec={LATENCY_SPEC}
            value={wireOf(kinds, scenario, link.from, link.to)?.latencyMs ?? 0}
            set={(ms) => apply(setDelay(kinds, scenario, link, ms))}
          />
        )}
      </div>
    </section>
  );
}

const OPERATIONS_BY_TYPE = { all: undefined, reads: ['read'], writes: ['write'] };

function RequestTypeButtons({ link }: { link: DrawnLink }) {
  const builder = useBuilder();
  const { scenario } = builder;
  const [route, carries] = [routeOn(scenario, link), callFacts(kinds, scenario, link)?.carries];
  if (!route && !carries) return null;
  return (
    <span role="group" aria-label="Requests that make this call">
      {(['all', 'reads', 'writes'] as const).map((requestType) => {
        const only = OPERATIONS_BY_TYPE[requestType];
        const isChosen = route ? route.only?.join() === only?.join() : carries === requestType;
        const edit = () =>
          route ? setRoute(scenario, link, { only }) : setCarried(kinds, scenario, link, requestType);
        return (
          <Button
            key={requestType}
            size="small"
            look={isChosen ? 'chosen' : 'plain'}
            aria-pressed={isChosen}
            onClick={() => !isChosen && tryEdit(builder, edit())}
          >
            {requestType}
          </Button>
        );
      })}
    </span>
  );
}

function CallFields({ link, facts: { settings, optional } }: { link: DrawnLink; facts: CallFacts }) {
  const { scenario, limits, apply } = useBuilder();
  const set = (changes: CallFacts['settings']): string | null =>
    apply(setCall(kinds, scenario, link, changes));
  const caller = cardOf(scenario, link.from)?.front;
  const callerParams = caller ? valuesOf(kinds, caller) : {};
  const defaults = {
    timeoutMs:
      (optional === 'always' && callerParams.cacheTimeoutMs) ||
      (callerParams.downstreamTimeout ? callerParams.downstreamTimeoutMs : 'none'),
    attempts: callerParams.retry ? callerParams.retryAttempts : 1,
    connections: 'shared',
  };
  return (
    <>
      {(['timeoutMs', 'attempts', 'connections'] as const).map((name) => (
        <NumberField
          key={name}
          spec={CALL_SPECS[name]}
          value={settings[name]}
          placeholder={String(defaults[name])}
          set={(value) => set({ [name]: value })}
          clear={() => set({ [name]: undefined })}
        />
      ))}
      {!limits && (
        <NumberField
          spec={FRACTION_SPEC}
          value={settings.share && settings.share * 100}
          placeholder="100"
          set={(value) => set({ share: value / 100 })}
          clear={() => set({ share: undefined })}
        />
      )}
      <Field
        spec={OPTIONAL_SPEC}
        value={optional === 'always' || settings.optional === true}
        note={optional === 'reads' && settings.optional ? 'For reads. A write must be stored.' : undefined}
        set={(on) => {
          if (optional === 'always') return 'Without its cache, a service always queries the store.';
          return optional === 'never' && on
            ? 'A write must be stored before it is acknowledged.'
            : set({ optional: on === true || undefined });
        }}
      />
      <Field
        spec={PARALLEL_SPEC}
        value={settings.sideBySide === true}
        set={(on) => set({ sideBySide: on === true || undefined })}
      />
    </>
  );
}

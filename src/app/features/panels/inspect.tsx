/** The tab *State* of *Inspect*: the description, state and available actions of the selected node, link or message. */
import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { MessageDetails, NodeDetails } from '../../../protocol/messages';
import { valueText } from '../../../scenario/text/wording';
import { Button } from '../../../ui/button';
import { Chip } from '../../../ui/chip';
import { GlyphMark } from '../../../ui/glyph';
import { useMessage } from '../../diagram/canvas/letter/use-message';
import type { ActionGroup } from '../../state/actions/action';
import { linkActions, messageActions, nodeActions } from '../../state/actions/actions';
import { useIsCauseOpen } from '../../state/cause';
import { formatMoment, formatSpan } from '../../../drawing/text/format';
import { chooseInspectTab } from '../../state/inspect-tab';
import { targetNodes } from '../../state/lesson/unused';
import { knobSpec } from '../../state/run/knob-spec';
import { NONE, select, useLab } from '../../state/run/store';
import { setRunFacts, usePrefs } from '../../state/storage/prefs';
import { WhyButton } from '../../views/why-button';
import { ExperimentItem } from './experiment-item';
import { Knob } from './knob';
import styles from './panels.module.css';
import { PlainText, PlainTree } from '../../diagram/inspect/plain-tree';
import { requestRows, stateRows, type Row } from './node-rows';
import { RunFacts } from './run-facts';
import { useInspection } from '../../state/run/use-inspection';

const MAX_TILE_CHARS = 16;

export function Inspect() {
  const selection = useLab((state) => state.selection);
  const link = useLab((state) =>
    selection?.kind === 'message' ? state.opened?.links[selection.link] : undefined,
  );
  if (selection?.kind === 'node') return <NodePanel key={selection.id} id={selection.id} />;
  if (selection?.kind === 'link') return <LinkPanel from={selection.from} to={selection.to} />;
  if (selection?.kind === 'message' && link) {
    return <MessagePanel from={link.from} to={link.to} link={selection.link} number={selection.number} />;
  }
  return <NothingSelected />;
}

function NothingSelected() {
  const nodes = useLab((state) => state.opened?.nodes) ?? NONE;
  const ids = useLab(useShallow(targetNodes));
  const areFactsOpen = usePrefs((prefs) => prefs.runFacts);
  return (
    <div className={styles.body}>
      <p className={styles.empty}>Select a node, a link or a message to see its state.</p>
      <div className={styles.buttons}>
        {nodes
          .filter(({ id }) => ids.includes(id))
          .map(({ id, glyph }) => (
            <Button
              key={id}
              onClick={() => {
                select({ kind: 'node', id });
              }}
            >
              <GlyphMark glyph={glyph} /> {id}
            </Button>
          ))}
      </div>
      <details
        className={styles.details}
        open={areFactsOpen}
        onToggle={(event) => {
          setRunFacts(event.currentTarget.open);
          // Folding them away must not change the tab.
          chooseInspectTab('state');
        }}
      >
        <summary>Seed and hash of this run</summary>
        <RunFacts />
      </details>
    </div>
  );
}

function NodePanel({ id }: { id: string }) {
  const details = useInspection(id);
  const summary = useLab((state) => state.summaries[id]);
  const node = useLab((state) => state.opened?.nodes.find((one) => one.id === id));
  const experiments = (useLab((state) => state.lab?.experiments) ?? NONE).filter((one) =>
    one.nodes?.includes(id),
  );
  const isCauseOpen = useIsCauseOpen();
  if (!summary || !node) return <p className={styles.loading}>Loading…</p>;
  const status =
    summary.life === 'down' ? 'down' : summary.paused ? 'paused' : (summary.chip?.text ?? node.title);
  const state = details ? stateRows(details).filter(([, value]) => value !== status) : [];
  return (
    <div className={styles.body}>
      <header className={styles.title}>
        <GlyphMark glyph={node.glyph} size={20} />
        <h2>{id}</h2>
        <Chip tone={summary.life === 'down' ? 'bad' : (summary.chip?.tone ?? 'muted')}>{status}</Chip>
        <WhyButton ask={{ about: 'node', node: id }} about={`The last change of ${id}`} />
      </header>
      {summary.note !== '' && !isCauseOpen && <p>{summary.note}</p>}
      {details?.texts?.map((one) => (
        <section key={one.title} className={styles.section}>
          <b>{one.title}</b>
          <PlainText {...one} />
        </section>
      ))}
      {details?.state === null && <p className={styles.empty}>The node is down.</p>}
      <Rows title="Now" rows={state} />
      {details && <Rows title="Requests since the start" rows={requestRows(details.counters)} />}
      {details && <FullState details={details} />}
      <Actions groups={nodeActions(summary, details)} />
      {experiments.length > 0 && (
        <section className={styles.section}>
          <h3>Try</h3>
          {experiments.map((experiment) => (
            <ExperimentItem key={experiment.id} experiment={experiment} />
          ))}
        </section>
      )}
      {!isCauseOpen && <Settings id={id} details={details} />}
    </div>
  );
}

function Rows({ title, rows }: { title: string; rows: readonly Row[] }) {
  return (
    rows.length > 0 && (
      <section className={styles.facts}>
        <h3>{title}</h3>
        {rows.map(([name, value], index) => (
          <p key={index} data-long={Math.max(name.length, value.length) > MAX_TILE_CHARS}>
            <span>{name}</span>
            <b>{value}</b>
          </p>
        ))}
      </section>
    )
  );
}

function Actions({ groups }: { groups: readonly ActionGroup[] }) {
  return (
    <>
      {groups.map((group) => (
        <section key={group.title} className={styles.section}>
          <h3>{group.title}</h3>
          <div className={styles.buttons}>
            {group.actions.map((action) => (
              <Button
                key={action.id}
                size="small"
                title={action.help}
                shortcut={action.shortcut}
                refusal={action.refusal}
                onClick={action.run}
              >
                {action.title}
              </Button>
            ))}
          </div>
        </section>
      ))}
    </>
  );
}

/** The full state of the node and its call policies. It is collapsed because its length changes during playback. */
function FullState({ details }: { details: NodeDetails }) {
  return (
    <section className={styles.section}>
      {details.state !== null && (
        <details className={styles.details}>
          <summary>The full state of {details.id}</summary>
          <PlainTree value={details.state} />
        </details>
      )}
      {details.policies
        .filter(({ id }) => id !== 'timeout')
        .map((policy) => (
          <details key={`${policy.key} ${policy.id}`} className={styles.details}>
            <summary>
              {policy.title} for {policy.key}
            </summary>
            <PlainTree value={policy.state} />
          </details>
        ))}
    </section>
  );
}

/** All parameters of the node as knobs that change only this node. */
function Settings({ id, details }: { id: string; details: NodeDetails | null }) {
  const changed = (details?.params ?? []).filter(({ value, original }) => value !== original);
  return (
    <section className={styles.section}>
      {changed.map(({ name, value, original }) => {
        const spec = knobSpec(useLab.getState(), { target: `${id}.${name}` });
        return (
          spec && (
            <p key={name} className={styles.row}>
              <span>{spec.title}</span>
              <span>
                {valueText(spec, value)}
                <s>{valueText(spec, original)}</s>
              </span>
            </p>
          )
        );
      })}
      <details className={styles.details}>
        <summary>All settings of {id}</summary>
        <div className={styles.fold}>
          {(details?.params ?? []).map(({ name }) => (
            <Knob key={name} knob={{ target: `${id}.${name}` }} />
          ))}
        </div>
      </details>
    </section>
  );
}

function LinkPanel({ from, to }: { from: string; to: string }) {
  useLab((state) => state.clips);
  useLab((state) => state.position);
  return (
    <div className={styles.body}>
      <header className={styles.title}>
        <h2>
          {from} ↔ {to}
        </h2>
      </header>
      <Actions groups={linkActions(from, to)} />
    </div>
  );
}

function MessagePanel({
  from,
  to,
  link,
  number,
}: {
  from: string;
  to: string;
  link: number;
  number: number;
}) {
  const details = useMessage({ link, number });
  return (
    <div className={styles.body}>
      <header className={styles.title}>
        <h2>{details ? details.letter.title : 'Message'}</h2>
        <Chip>{`${from} → ${to} #${number}`}</Chip>
        {details && <WhyButton ask={{ about: 'message', link, number }} about={`This ${details.type}`} />}
      </header>
      {details ? (
        <MessageFacts details={details} />
      ) : (
        <p className={styles.empty}>The message is no longer in flight.</p>
      )}
      {details && <Actions groups={messageActions(from, to, number)} />}
    </div>
  );
}

function MessageFacts({ details }: { details: MessageDetails }) {
  const { sentAtUs, arrivesAtUs, spans } = details;
  const { request } = details;
  const rows: [string, ReactNode][] = [
    ['kind', details.status === '' ? details.role : `${details.role}, ${details.status}`],
    ['request', request > 0 ? <RequestFact key="request" request={request} /> : 'none'],
    ['sent', formatMoment(sentAtUs)],
    ['arrives', `${formatMoment(arrivesAtUs)}, after ${formatSpan(arrivesAtUs - sentAtUs)}`],
    ['size', `${details.bytes} bytes`],
    ...spans.map((span): [string, ReactNode] => [
      `${span.name} in ${span.node}`,
      formatSpan(span.toUs - span.fromUs),
    ]),
  ];
  return (
    <section>
      {rows.map(([name, value]) => (
        <p key={name} className={styles.row}>
          <span>{name}</span>
          <span>{value}</span>
        </p>
      ))}
      {details.text ? (
        <PlainText title="JSON" text={details.text} />
      ) : (
        details.body !== null && <PlainTree value={details.body} />
      )}
    </section>
  );
}

/** The logical request to which a message belongs, and its result. */
function RequestFact({ request }: { request: number }) {
  return (
    <>
      {request} <WhyButton ask={{ about: 'request', request }} about={`Trace of request ${request}`} />
    </>
  );
}

/** The clients beside the ring of servers. */
import { memo, type CSSProperties, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { GlyphMark } from '../../../ui/glyph';
import type { Box } from '../../../drawing/geometry';
import { nodeButtonProps } from '../../diagram/canvas/node-button';
import { faultLabel } from '../../../drawing/diagram/fault-labels';
import { useLab } from '../../state/run/store';
import { useLogConflicts } from '../cluster/use-log-conflicts';
import styles from './ring.module.css';
import { useNodeButton } from './use-node-button';
import { describeClients } from '../../../drawing/views/ring/words';

interface ClientsProps {
  ids: readonly string[];
  box: Box;
  hasLeader: boolean;
  /** The boxes of the individual clients while a partition separates them; otherwise null. */
  apart: ReadonlyMap<string, Box> | null;
}

/** All clients as one small card. It expands to a button for each on hover, or when one of them needs attention. */
export const Clients = memo(function Clients({ ids, box, hasLeader, apart }: ClientsProps) {
  const [first = ''] = ids;
  const glyph = useLab(({ opened }) => opened?.nodes.find(({ id }) => id === first)?.glyph);
  const { says, tone } = useLab(
    useShallow(({ summaries, step }) =>
      describeClients(
        ids.flatMap((id) => summaries[id] ?? []),
        { hasLeader, isStepping: step !== null },
      ),
    ),
  );
  return (
    <div className={styles.clients} style={{ left: box.x, top: box.y, width: box.width, height: box.height }}>
      <button
        type="button"
        hidden={apart !== null}
        data-id={first}
        data-draws={ids.join(' ')}
        {...nodeButtonProps(first)}
      >
        <b>
          {glyph && <GlyphMark glyph={glyph} />}
          clients
        </b>{' '}
        <small data-tone={tone}>{says}</small>
      </button>
      <div className={styles.clientButtons} data-apart={apart ? true : undefined}>
        {ids.map((id) => {
          const clientBox = apart?.get(id);
          const style = clientBox && {
            left: clientBox.x - box.x,
            top: clientBox.y - box.y,
            width: clientBox.width,
            height: clientBox.height,
          };
          return (
            <Client key={id} id={id} style={style}>
              {clientBox && <ClientStatus id={id} hasLeader={hasLeader} />}
            </Client>
          );
        })}
      </div>
    </div>
  );
});

/**
 * The status of a client on one side of a partition: the conflicting write acknowledged to it, or whether it is
 * waiting.
 */
function ClientStatus({ id, hasLeader }: { id: string; hasLeader: boolean }) {
  const write = useLogConflicts().find(({ told }) => told?.client === id)?.told?.write;
  const { says, tone } = useLab(
    useShallow(({ summaries, step }) =>
      describeClients(
        [id].flatMap((one) => summaries[one] ?? []),
        { hasLeader, isStepping: step !== null },
      ),
    ),
  );
  if (write !== undefined) return <small data-tone="bad">was told {write}</small>;
  return <small data-tone={tone}>{tone === 'calm' ? 'a client' : says}</small>;
}

function Client({
  id,
  style,
  children,
}: {
  id: string;
  style: CSSProperties | undefined;
  children: ReactNode;
}) {
  const fault = useLab(({ summaries }) => faultLabel(summaries[id]));
  const button = useNodeButton(id);
  return (
    <button
      type="button"
      {...button}
      style={{ ...button.style, ...style }}
      data-fault={fault !== '' || undefined}
    >
      <span className="visually-hidden">client </span>
      {id} {fault} {children}
    </button>
  );
}

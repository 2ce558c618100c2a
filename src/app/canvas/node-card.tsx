import { Handle, Position as Side, useStore, type Node, type NodeProps } from '@xyflow/react';
import { memo } from 'react';
import type { Glyph, ShownFace, Tone } from '../../protocol/messages';
import { classes } from '../../ui/classes';
import { GlyphMark } from '../../ui/glyph';
import { Slots } from '../../ui/meter';
import { formatGlance, formatNumber, formatSince } from '../format';
import { usePointed } from '../line/pointed';
import type { Level } from '../picture/types';
import { openClips } from '../run/open-clips';
import { useLab, type LabState } from '../run/store';
import { useWhy } from '../why/why-store';
import styles from './node-card.module.css';
import { NodeInside } from './node-inside';
import { useFace, useSide } from './side';
import { Tally } from './tally';

export type CardNode = Node<
  {
    glyph: Glyph;
    title: string;
    level: Level;
    /** Clients whose card has room for two large numbers. */
    hasTally: boolean;
    members: readonly string[];
  },
  'card'
>;

/** From this zoom on a card also shows what is inside its node. */
const NEAR = 1.7;

/** The card of a node, the same component for all kinds: its readings, and the effect of faults on it. */
export const NodeCard = memo(function NodeCard({ id, data, selected }: NodeProps<CardNode>) {
  const own = useSide() === 'own';
  const face = useFace(data.members[0] ?? id);
  const next = useLab((state) => own && state.life !== 'running' && state.next?.node === id);
  const fault = useLab((state) => (own ? faultOn(state, id) : ''));
  const lit = useWhy((state) => state.lit?.nodes.has(id) ?? null);
  const isPointed = usePointed(({ at }) => at !== null && 'node' in at && at.node === id);
  const isNear = useStore((store) => store.transform[2] > NEAR);
  const isDown = face?.life === 'down';
  return (
    <div
      className={classes(
        styles.card,
        styles[data.level],
        data.hasTally && face?.tally && styles.source,
        isDown && styles.down,
        face?.paused === true && styles.paused,
        face?.isolated === true && styles.isolated,
        (face?.slow ?? 1) > 1 && styles.slow,
        selected && styles.selected,
        lit !== null && (lit ? styles.lit : styles.unlit),
        next && styles.next,
        isPointed && styles.glow,
      )}
    >
      <Handle type="target" position={Side.Left} className={styles.handle} isConnectable={false} />
      <Handle type="source" position={Side.Right} className={styles.handle} isConnectable={false} />
      <header className={styles.head}>
        <GlyphMark glyph={data.glyph} />
        <span className={styles.name}>{id}</span>
        {face && <State face={face} fault={fault} />}
      </header>
      {data.level === 'team' && <Team members={data.members} />}
      {face && data.level !== 'team' && <Body face={face} hasTally={data.hasTally} />}
      {isNear && own && !isDown && <NodeInside id={id} />}
    </div>
  );
});

/** The user's fault on a node that its face does not show, in words; empty for none. */
function faultOn(state: LabState, id: string): string {
  const clip = openClips(state).findLast(({ input }) => input.target === id);
  return clip ? clip.words.slice(id.length + 1) : '';
}

/** A fault in words, else the mode of the node, else how busy it is. */
function State({ face, fault }: { face: ShownFace; fault: string }) {
  const [text, tone] = stateOf(face, fault);
  return <span className={classes(styles.state, styles[tone])}>{text}</span>;
}

function stateOf(face: ShownFace, fault: string): [text: string, tone: Tone] {
  if (face.life === 'down') return [face.died === '' ? 'crashed' : face.died, 'muted'];
  if (face.paused) return ['paused', 'chosen'];
  if (face.isolated) return ['cut off', 'chosen'];
  if (face.slow > 1) return [`slow ×${formatNumber(face.slow)}`, 'chosen'];
  if (fault !== '') return [fault, 'chosen'];
  if (face.tally) return ['last 10 s', 'muted'];
  if (face.chip) return [face.chip.text, face.chip.tone];
  const [meter] = face.meters;
  return meter ? [`${formatGlance(meter.text, meter.unit)} ${meter.label}`, 'muted'] : ['', 'muted'];
}

function Body({ face, hasTally }: { face: ShownFace; hasTally: boolean }) {
  const { headline, slots, tally } = face;
  if (tally && hasTally) return <Tally {...tally} />;
  if (face.life === 'down') return <Down sinceUs={face.sinceUs} />;
  if (tally) {
    // With room for one number it is the bad one, if there is one.
    const isBad = tally.givenUp > 0;
    return (
      <div className={styles.row}>
        <p className={classes(styles.headline, isBad && styles.bad)}>
          {formatNumber(isBad ? tally.givenUp : tally.answered)}
          <small> {isBad ? 'failed' : 'answered'}</small>
        </p>
      </div>
    );
  }
  return (
    <div className={styles.row}>
      <p className={styles.headline} title={headline.help}>
        {formatGlance(headline.value)}
        {headline.unit !== '' && <small> {headline.unit}</small>}
      </p>
      {slots && <Slots {...slots} />}
    </div>
  );
}

/** A folded team: how many of it work, and who does not. */
function Team({ members }: { members: readonly string[] }) {
  const up = useLab((state) => members.filter((id) => state.faces[id]?.life === 'up').join(' '));
  const working = new Set(up.split(' '));
  const down = members.filter((id) => !working.has(id));
  return (
    <div className={styles.row}>
      <p className={styles.headline}>
        {members.length - down.length} <small>of {members.length} up</small>
      </p>
      {down.length > 0 && <span className={styles.bad}>{down.join(', ')} down</span>}
    </div>
  );
}

/** The time since a node went down, in steps that can be read. */
function Down({ sinceUs }: { sinceUs: number }) {
  const tenths = useLab((state) => Math.max(0, Math.round((state.position.us - sinceUs) / 100_000)));
  return (
    <div className={styles.row}>
      <p className={styles.headline} title={`Down since ${formatSince(sinceUs)}`}>
        {(tenths / 10).toFixed(tenths < 100 ? 1 : 0)} <small>s down</small>
      </p>
    </div>
  );
}

import type { RingPicture } from '../../../nodes/placement/shown';
import { Button } from '../../../ui/button';
import { formatNumber } from '../../format';
import { useOutOfReach } from '../cluster/use-out-of-reach';
import { Aside } from '../frame';
import { showBeside } from '../open-views';
import { INNER, keyPlaces, OUTER } from './geometry';
import styles from './overview.module.css';
import { headlineOf, movedFrom, ownerOf } from './picture';
import { Arcs, type Looks } from './ring';

interface Props {
  picture: RingPicture;
  looks: Looks;
}

/** The ring in a first picture: whose the keys are, and which of them a fault or a change has hit. */
export function Overview({ picture, looks, router }: Props & { router: string }) {
  const out = useOutOfReach(router);
  const { count, lines, isBad } = headlineOf(picture, out);
  const shown = isBad ? withFaults(looks, out) : looks;
  return (
    <Aside label="Hash ring" title="Who owns which keys">
      <div className={styles.parts}>
        <div className={styles.ring}>
          <svg viewBox="-234 -234 468 468" aria-hidden="true">
            <circle r={(INNER + OUTER) / 2} fill="none" stroke="var(--line)" strokeWidth={OUTER - INNER} />
            <Arcs picture={picture} looks={shown} />
            <Keys picture={picture} looks={shown} out={out} />
          </svg>
          <p data-bad={isBad || undefined}>
            <b>{formatNumber(count)}</b> {lines.join('\n')}
          </p>
        </div>
        <ul className={styles.owners} aria-label="Keys of each node">
          {picture.members.map((id) => (
            <li key={id} data-bad={out.includes(id) || undefined}>
              <i style={{ background: shown.get(id)?.colour }} /> {id}{' '}
              <b>{formatNumber(picture.shares.counts[picture.ids.indexOf(id)] ?? 0)}</b>
            </li>
          ))}
        </ul>
      </div>
      <p className={styles.foot}>
        {picture.points
          ? 'A dot is a key. It belongs to the node that owns this part of the ring.'
          : 'A dot is a key, in the colour of its node.'}
        {picture.last && ' Circled keys have moved.'}
        <Button
          look="ghost"
          onClick={() => {
            showBeside('hash-ring');
          }}
        >
          Look up a key
        </Button>
      </p>
    </Aside>
  );
}

/** Nodes that cannot be asked stand out, and all others fade. */
function withFaults(looks: Looks, out: readonly string[]): Looks {
  const colourOf = (id: string, own: string): string =>
    out.includes(id) ? 'var(--bad)' : `color-mix(in srgb, ${own} 45%, var(--ground))`;
  return new Map([...looks].map(([id, look]) => [id, { ...look, colour: colourOf(id, look.colour) }]));
}

function Keys({ picture, looks, out }: Props & { out: readonly string[] }) {
  return keyPlaces(picture.positions).map(({ x, y }, key) => {
    const owner = ownerOf(picture, key);
    const colour = looks.get(owner)?.colour ?? 'var(--ink3)';
    if (out.includes(owner))
      return (
        <path
          key={key}
          d={`M${String(x - 4)} ${String(y - 4)}l8 8m0-8-8 8`}
          stroke={colour}
          strokeWidth="3"
        />
      );
    const stroke = movedFrom(picture, key) === '' ? 'none' : 'var(--ink)';
    return <circle key={key} cx={x} cy={y} r="4.2" style={{ fill: colour, stroke }} strokeWidth="2.5" />;
  });
}

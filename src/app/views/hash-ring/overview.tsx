/** The compact form of the hash ring view, shown when a lab opens. */
import type { RingPicture } from '../../../nodes/placement/view';
import { Button } from '../../../ui/button';
import { formatNumber } from '../../../ui/format';
import { useOutOfReach } from '../cluster/use-out-of-reach';
import { Aside } from '../frame';
import { showBeside } from '../../state/open-views';
import { arcsOf, INNER, keyPlaces, OUTER, placeAt } from './geometry';
import styles from './overview.module.css';
import { movedFrom, ownerOf, sayFormula, sayScheme, spotOf, type Spot } from './picture';
import { Arcs, type Looks } from './ring';

interface Props {
  picture: RingPicture;
  looks: Looks;
}

/** Draws the ring with the nodes of interest highlighted. For a scheme without a ring, it shows the formula instead. */
export function Overview({ picture, looks, router }: Props & { router: string }) {
  const spot = spotOf(picture, useOutOfReach(router));
  const isOff = !picture.points && spot.tone !== 'bad';
  return (
    <Aside label="Hash ring" title={sayScheme(picture)}>
      <div className={styles.ring} style={{ color: `var(--${isOff ? 'you' : spot.tone})` }}>
        <svg viewBox="-234 -234 468 468" aria-hidden="true">
          {picture.points ? (
            <Arcs picture={picture} looks={spotted(looks, spot)} />
          ) : (
            [INNER, OUTER].map((r) => (
              <circle key={r} r={r} fill="none" stroke="var(--you)" strokeWidth="2" strokeDasharray="7 7" />
            ))
          )}
          <Owners picture={picture} />
          {!isOff && <Keys picture={picture} spot={spot} />}
        </svg>
        {isOff ? (
          <p>{sayFormula(picture)}</p>
        ) : (
          <p>
            <b>{formatNumber(spot.count)}</b> {spot.lines.join('\n')}
          </p>
        )}
      </div>
      <p className={styles.foot}>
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

/** Colours the highlighted nodes by the highlight's tone, and all others in shades of grey. */
function spotted(looks: Looks, { nodes, tone }: Spot): Looks {
  const colourOf = (id: string, place: number): string =>
    nodes.includes(id)
      ? `var(--${tone})`
      : `color-mix(in srgb, var(--ink2) ${22 + ((place * 3) % 7) * 7}%, var(--ground))`;
  return new Map([...looks].map(([id, look], place) => [id, { ...look, colour: colourOf(id, place) }]));
}

/** The smallest hash range with enough space for its owner's name. */
const NAMED = 2 ** 32 / 16;

function Owners({ picture: { points, pointOwners, ids } }: { picture: RingPicture }) {
  const arcs = points && pointOwners ? arcsOf(points, pointOwners) : [];
  return arcs
    .filter(({ from, to }) => to - from >= NAMED)
    .map(({ from, to, owner }) => {
      const { x, y } = placeAt((from + to) / 2, INNER - 14);
      // Names in the lower half are turned over, so that none is upside down.
      const turn = (180 * (from + to)) / 2 ** 32 + (y > 0 ? 180 : 0);
      return (
        <text key={from} className={styles.owner} transform={`translate(${x} ${y}) rotate(${turn})`}>
          {ids[owner]}
        </text>
      );
    });
}

function Keys({ picture, spot }: { picture: RingPicture; spot: Spot }) {
  return keyPlaces(picture.positions).map(({ x, y }, key) => {
    const own = spot.nodes.includes(ownerOf(picture, key)) ? spot.tone : 'acc';
    const fill = `var(--${movedFrom(picture, key) === '' ? own : 'bad'})`;
    return <circle key={key} cx={x} cy={y} r="4.2" style={{ fill }} />;
  });
}

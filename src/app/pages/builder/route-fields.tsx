/** The fields of a routed link: which operations take the route, and what share of them. */
import type { DrawnLink } from '../../../builder/links';
import { routeOn, setRoute } from '../../../builder/routes';
import { useBuilder } from './context';
import { NumberField, TextField } from './fields';

const FRACTION_SPEC = {
  title: 'Fraction',
  help: 'The fraction of these requests that take the route. Fractions that add up to more than 100 % count as weights.',
  unit: '%',
  min: 0,
  max: 100,
};

/** Renders nothing if the link is not a route. */
export function RouteFields({ link }: { link: DrawnLink }) {
  const { scenario, apply } = useBuilder();
  const route = routeOn(scenario, link);
  if (!route) return null;
  const set = (changes: typeof route): string | null => apply(setRoute(scenario, link, changes));
  return (
    <>
      <TextField
        title="Operations"
        placeholder="all"
        note="read, write, or the “Operation” of clients, such as checkout."
        value={route.only?.join(' ') ?? ''}
        set={(text) => set({ only: text.match(/[^\s,]+/g) ?? undefined })}
      />
      <NumberField
        spec={FRACTION_SPEC}
        value={route.share && route.share * 100}
        placeholder="100"
        set={(value) => set({ share: value / 100 })}
        clear={() => set({ share: undefined })}
      />
    </>
  );
}

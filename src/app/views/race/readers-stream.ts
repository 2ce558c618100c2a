/** Describes the reads of the current run as a stream from which any number of keys can be generated. */
import type { DrawnStream } from '../../../nodes/caching/view';
import type { ParamValue } from '../../../protocol/messages';
import { controller } from '../../state/run/controller';
import { currentKnobs, useLab } from '../../state/run/store';

/**
 * A stream of keys with the same distribution as the requests of the first node with a `keyOrder` parameter; null when
 * there is none.
 */
export async function readersStream(count: number): Promise<DrawnStream | null> {
  const state = useLab.getState();
  const scenario = await controller.tryRequest('scenario', { knobs: currentKnobs(state) });
  const source = scenario?.nodes.find(({ kind }) => state.opened?.params[kind]?.keyOrder);
  const specs = source && state.opened?.params[source.kind];
  if (!specs || !scenario) return null;
  const valueOf = (name: string): ParamValue | undefined => {
    const spec = specs[name];
    return source.params?.[name] ?? (spec && 'default' in spec ? spec.default : undefined);
  };
  return {
    order: valueOf('keyOrder') as DrawnStream['order'],
    keys: Number(valueOf('keys')),
    skew: Number(valueOf('keySkew')),
    every: Number(valueOf('changeEvery')),
    scanKeys: Number(valueOf('scanKeys')),
    count,
    seed: scenario.seed,
  };
}

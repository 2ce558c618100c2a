/** What the card, the inspector and the narration say of a sidecar. */
import { stateOf, US_PER_S, type Plain } from '../../../kernel/index';
import type { DowntimeContext, NodeSummary } from '../../display/index';
import { SERVICE } from '../../toolkit/kinds';
import { canServe, type Sidecar } from './sidecar';

/** Why requests fail here: a chip, and a sentence. */
function troubleOf(sidecar: Sidecar | null): readonly [chip: string, says: string] | null {
  if (!sidecar) return null;
  if (!sidecar.routes) return ['no routes', 'the sidecar of {me} has received no routes since its start'];
  if (!sidecar.file)
    return ['no proxy config', 'the sidecar of {me} has no proxy config, so it fails every request'];
  if (!canServe(sidecar))
    return [
      'file too large',
      'the proxy config is too large for the sidecar of {me}, so it fails every request',
    ];
  return sidecar.leftUs === 0 ? ['no certificate', 'the certificate of {me} has expired'] : null;
}

export function sidecarChip(sidecar: Sidecar | null): NodeSummary['chip'] {
  const trouble = troubleOf(sidecar);
  if (trouble) return { text: trouble[0], tone: 'bad' };
  if (sidecar?.isAlone) return { text: `${Math.ceil(sidecar.leftUs / US_PER_S)} s left`, tone: 'warn' };
  return sidecar?.refused ? { text: 'rejected a file', tone: 'warn' } : undefined;
}

export function sidecarImpact(sidecar: Sidecar | null): string | null {
  return troubleOf(sidecar)?.[1] ?? null;
}

/** Why calls no longer fail at an instance that is gone; null while a sidecar still routes to it. */
export function withoutInstance({ gone, nodes }: DowntimeContext): string | null {
  if (gone.params.controlPlane === '' || gone.params.isEdge === true) return null;
  const routes = nodes.flatMap((node) =>
    node !== gone && node.up ? (stateOf(node, SERVICE)?.sidecar?.routes?.services ?? []) : [],
  );
  const isRouted = routes.some(({ instances, canary }) => canary === gone.id || instances.includes(gone.id));
  return routes.length === 0 || isRouted
    ? null
    : 'it sends no heartbeats, so the sidecars no longer route to it';
}

export function inspectSidecar({ routes, file, refused, leftUs }: Sidecar): Plain {
  return {
    routesVersion: routes?.version ?? null,
    fileVersion: file?.version ?? null,
    ...(refused > 0 && { refusedFile: refused }),
    certificateLeftSec: Math.ceil(leftUs / US_PER_S),
  };
}

/** Opens guides: those of a lab, and own ones from an address or a file. If that fails, the run on screen stays. */
import { navigate } from 'wouter/use-hash-location';
import { loadGuide } from '../../labs/guides';
import { labEntries } from '../../labs/index';
import { labMadeWith, OTHER_VERSION } from '../../run/made-with';
import type { Guide } from '../../scenario/guide';
import type { OwnGuide } from '../../scenario/guide-file';
import { ENGINE_REVISION, guideRevision } from '../../scenario/revision';
import { loadOrSay } from '../loading/on-demand';
import { notify } from '../run/store';
import { useShare } from '../share/state';
import { FIRST_REVISIONS } from './first-revisions';
import { ownPath, readGuideLink } from './link';
import { goToStop, startGuide } from './player';
import { readWork } from './result';
import { useGuide } from './store';

export { leaveGuide, nextStop, previousStop, restartGuide } from './player';

const ownPaths = new WeakMap<Guide, string | null>();

/** The path of a guide of the open lab; null when it can only travel as a file. */
export function pathTo(guide: Guide): string | null {
  const own = ownPaths.get(guide);
  return own === undefined ? `/${useShare.getState().home?.id ?? ''}/guide/${guide.id}` : own;
}

/** Starts a guide of the open lab. */
export async function showGuide(id: string): Promise<void> {
  const { home } = useShare.getState();
  const loading = home && loadGuide(home.id, id);
  if (!loading) {
    notify(`This lab has no guide called “${id.slice(0, 40)}”.`, 'bad');
    return;
  }
  const guide = await loadOrSay(
    'The guide',
    () => loading,
    () => void showGuide(id),
  );
  // A copy, so that it begins without the guesses of an earlier walk.
  if (guide && useShare.getState().home === home) await startGuide({ ...guide });
}

/** Starts an own guide, with the scenario that it was made for. A guide of another lab opens that lab first. */
export async function openOwnGuide(own: OwnGuide, name: string): Promise<void> {
  const { home } = useShare.getState();
  if (home?.id !== own.lab) {
    openElsewhere(own, name);
    return;
  }
  const load = async () => ({ lab: await labMadeWith(own, home.lab), path: await ownPath(own) });
  const made = await loadOrSay('The scenario of this guide', load, () => void openOwnGuide(own, name));
  if (!made || useShare.getState().home !== home) return;
  const guide = { id: 'own', title: own.title, stops: own.stops };
  ownPaths.set(guide, made.path);
  await startGuide(guide, 0, made.lab ?? home.lab);
  if (!made.lab || own.engine !== ENGINE_REVISION) notify(OTHER_VERSION, 'warn');
}

function openElsewhere(own: OwnGuide, name: string): void {
  if (!labEntries.some(({ id }) => id === own.lab)) {
    notify(`${name} was not opened: there is no lab called ${own.lab}.`, 'bad');
    return;
  }
  const end = useShare.subscribe(({ home, hasArrived }, before) => {
    if (!hasArrived || before.hasArrived) return;
    end();
    if (home?.id === own.lab) void openOwnGuide(own, name);
  });
  navigate(`/${own.lab}`);
}

/** The work, and the revision of the guide. */
const RESULT = /^([\dyn]*)(?:\.([\da-f]{8}))?/;

/** Opens `/raft/guide/tour` or `/raft/g/1.…`. With `/r/…` behind it, it shows what somebody has answered. */
export async function openGuidePath(path: string): Promise<void> {
  const [, lab = '', kind, code = '', mark, work = ''] = path.split('/');
  const before = useGuide.getState().guide;
  if (kind === 'guide') await showGuide(/^[a-z]*/i.exec(code)?.[0] ?? '');
  else {
    const read = await readGuideLink(lab, code);
    if (read.ok) await openOwnGuide(read.value, 'The link');
    else notify(read.problem, 'bad');
  }
  const { guide } = useGuide.getState();
  if (!guide || guide === before || mark !== 'r') return;
  const [, answers = '', revision = FIRST_REVISIONS[`${lab}/${guide.id}`]] = RESULT.exec(work) ?? [];
  if (kind !== 'guide' || revision === guideRevision(guide)) await showResult(guide, answers);
  else
    notify(
      `The answers in the link are for an older ${guide.id}, so they were not judged. This is the present one.`,
      'warn',
    );
}

async function showResult(guide: Guide, code: string): Promise<void> {
  const work = readWork(guide, code);
  if (!work) {
    notify('The answers in the link do not fit this guide, so it opens at its first stop.', 'bad');
    return;
  }
  const judging = guide.stops.flatMap(({ question }, i) => (question ? [i + 1] : []));
  await Promise.all([...judging, guide.stops.length - 1].map(goToStop));
  if (useGuide.getState().guide === guide) useGuide.setState({ ...work, showsResult: true });
}

// The address names the open guide, so that it can be copied and a reload keeps it. Other addresses stay as they are.
useGuide.subscribe(({ guide }, before) => {
  const lab = useShare.getState().home?.id ?? '';
  const { hash } = location;
  if (guide === before.guide) return;
  const path = guide && pathTo(guide);
  const isOld = before.guide !== null && hash.startsWith(`#${pathTo(before.guide) ?? '#'}`);
  if (path !== null && hash.startsWith(`#${path}`)) return;
  if (isOld || hash === `#/${lab}`) history.replaceState(null, '', `#${path ?? `/${lab}`}`);
});

import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { loadLab } from '../../../labs/index';
import { currentBranch } from '../../../run/shared/log';
import { labForOwnSystem } from '../../../run/shared/saved-moment';
import { chain } from '../../../run/testing/sessions';
import { ENGINE_REVISION, labRevision } from '../../../scenario/formats/revision';
import {
  canPlayOn,
  checkTalk,
  writeTalk,
  type RunSlide,
  type TalkSlide,
} from '../../../scenario/formats/talks/talk';
import { finish as done, installFakeBrowser, openPage, settle, until } from '../../state/run/testing/page';
import { sampleText } from '../share/testing/samples';

installFakeBrowser();
beforeEach(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener: () => undefined }));
  vi.stubGlobal(
    'MutationObserver',
    class {
      disconnect = (): void => undefined;
    },
  );
});

async function openSpeaker() {
  const { controller, state, worker, notices } = await openPage();
  const player = await import('../guide/player');
  const { useGuide } = await import('../../state/guide');
  const { useShare } = await import('../../state/share');
  const { slideHere } = await import('./slide-here');
  const { loadSlideLabs } = await import('./slide-labs');
  const { TalkRuns } = await import('./talk-runs');
  const enter = async (id: string): Promise<void> => {
    const lab = await (loadLab(id) ?? labForOwnSystem(chain));
    useShare.setState({ home: { id, lab, revision: labRevision(lab) } });
    await done(controller.openLab(id, lab));
  };
  const play = async (slides: readonly TalkSlide[]) => {
    const read = checkTalk(JSON.parse(JSON.stringify(writeTalk({ title: '', slides }))));
    if (!read.ok) throw new Error(read.problem);
    const loaded = await loadSlideLabs(read.value);
    const runs = new TalkRuns(loaded);
    await done(player.startTalk(loaded.guide, runs, 0));
    return runs;
  };
  const here = async () => {
    const { hash, position, log } = (await done(controller.request('moment', {}))) ?? {};
    const isLate = log && currentBranch(log).inputs.some(({ atUs }) => atUs > (position?.us ?? 0));
    return { lab: state().labId, hash, events: position?.events, isLate };
  };
  return {
    controller,
    state,
    worker,
    notices,
    player,
    guide: useGuide.getState,
    slideHere,
    enter,
    play,
    here,
  };
}

type Speaker = Awaited<ReturnType<typeof openSpeaker>>;

const MOVES = ['run', 'run', 'crash', 'pause', 'heal', 'rewind', 'event', 'branch', 'add', 'add'] as const;
type Move = (typeof MOVES)[number];
const moves = fc.array(fc.tuple(fc.constantFrom(...MOVES), fc.nat(999)), { minLength: 20, maxLength: 20 });

/** Uses the run on screen at random. @returns the slides that were added, and what the run was at each */
async function addSlides({ controller, state, slideHere, here }: Speaker, made: readonly [Move, number][]) {
  const added: { slide: RunSlide; was: Awaited<ReturnType<typeof here>> }[] = [];
  for (const [move, n] of [...made, ['add', 0] as const]) {
    const { position, lab, log } = state();
    const nodes = lab?.scenario.nodes.filter(({ present }) => present !== false) ?? [];
    const target = nodes[n % nodes.length]?.id ?? '';
    controller.pause();
    if (move === 'run') await done(controller.runUntil(position.us + n * 1_000));
    else if (move === 'rewind') await done(controller.seek(Math.max(0, position.us - n * 1_000)));
    else if (move === 'event')
      await done(controller.request('step', { grain: 'event', back: n < 300, focus: null }));
    else if (move === 'branch')
      await done(controller.switchBranch(log?.branches.at(n % log.branches.length)?.id ?? ''));
    else if (move !== 'add')
      await done(controller.act({ action: move, target: move === 'heal' ? '' : target, args: [] }));
    else {
      const slide = await done(slideHere());
      if (!slide?.ok) throw new Error(slide?.problem);
      added.push({ slide: { ...slide.value, playsOn: true }, was: { ...(await here()), isLate: false } });
    }
    await settle();
  }
  return added;
}

describe('a slide', () => {
  it(
    'has the trace hash of the moment that was added and no later input, however it is reached @slow',
    { timeout: 60_000 },
    async () => {
      const speaker = await openSpeaker();
      const { controller, player, guide, here } = speaker;
      const ids = ['raft', 'build', 'load-balancing', 'outages/slack-2022', 'saga', 'build', 'replication'];
      const added: Awaited<ReturnType<typeof addSlides>> = [];
      for (const [i, made] of (await fc.sample(moves, { seed: 60, numRuns: ids.length })).entries()) {
        await speaker.enter(ids[i] ?? '');
        added.push(...(await addSlides(speaker, made)));
      }
      const slides = added.map(({ slide }) => slide);
      expect(slides.filter((slide, i) => canPlayOn(slides[i - 1], slide)).length).toBeGreaterThan(3);
      await speaker.play(slides);
      for (const [index, { was }] of added.entries()) {
        if (index > 0) await done(player.nextSlide());
        await until(() => guide().phase !== 'playing');
        await settle();
        expect([guide().index, await here()]).toEqual([index, was]);
      }
      for (const [index, { was }] of [...added.entries()].reverse().slice(1)) {
        await done(controller.act({ action: 'heal', target: '', args: [] }));
        await done(player.goToSlide(index));
        expect(await here()).toEqual(was);
      }
      expect(speaker.notices().filter((text) => text.startsWith('Slide'))).toEqual([]);
    },
  );

  it.each(['made.talk.json', 'written.talk.json', 'compare.talk.json', 'curve.talk.json'])(
    'of the released %s opens whole, at its moment',
    { timeout: 60_000 },
    async (name) => {
      const saved = JSON.parse(sampleText(name)) as { slides: TalkSlide[] };
      const read = checkTalk(saved);
      if (!read.ok) throw new Error(read.problem);
      // The migration raises the engine revision.
      const slides = saved.slides.map((slide) =>
        'engine' in slide ? { ...slide, engine: ENGINE_REVISION } : slide,
      );
      expect(writeTalk(read.value)).toMatchObject({ slides });
      const speaker = await openSpeaker();
      await speaker.enter('raft');
      await speaker.play(read.value.slides);
      for (const [index, slide] of saved.slides.entries()) {
        if (!('lab' in slide)) continue;
        const { lab, atSec, hash, events } = slide;
        await done(speaker.player.goToSlide(index));
        expect(await speaker.here()).toMatchObject({ lab, ...(hash && { hash, events }) });
        expect(speaker.state().position.us).toBe(Math.round(atSec * 1e6));
      }
      expect(speaker.notices().filter((text) => text.startsWith('Slide'))).toEqual([]);
    },
  );

  it('of a followed request has the sentence of its hop, and plays there in slow motion', async () => {
    const { controller, enter, slideHere, play, player, guide, here, state } = await openSpeaker();
    const { useWhy } = await import('../../state/why/store');
    const { sendRequest } = await import('../../state/why/send-request');
    const { endReplay, goToCaption } = await import('../../state/why/player');
    const add = async (): Promise<RunSlide> => {
      const slide = await done(slideHere());
      return slide?.ok ? { ...slide.value, playsOn: true } : expect.fail('No slide was made.');
    };
    await enter('cache-eviction');
    await done(controller.seek(1_000_000));
    const before = await add();
    useWhy.setState({ canReplay: true });
    await done(sendRequest('readers', { operation: 'read', key: 3 }));
    const { captions, result, request } = useWhy.getState().replay ?? expect.fail();
    const end = result?.caption ?? expect.fail();
    goToCaption(end);
    const after = await add();
    expect(after).toMatchObject({ followed: request?.number, events: captions[end].event });
    expect(after.caption.slice(0, 8)).toBe(captions[end].says.replace(/[{}]/g, '').slice(0, 8));
    endReplay();
    await play([before, after]);
    await done(player.nextSlide());
    expect(state().speed).toBeLessThan(0.2);
    await until(() => guide().phase !== 'playing');
    expect(await here()).toMatchObject({ hash: after.hash, events: after.events });
  });

  const first: RunSlide = { lab: 'raft', atSec: 1, caption: '' };

  it('plays on from just before the first fault, and not through the idle time before it', async () => {
    const { play, player, guide, state } = await openSpeaker();
    const healthy = { lab: 'load-balancing', atSec: 2, caption: '', pace: 1 };
    await play([healthy, { ...healthy, inputs: ['30s crash s2'], atSec: 32, playsOn: true }]);
    await done(player.nextSlide());
    expect(guide().phase).toBe('playing');
    expect(state().speed).toBe(1);
    expect(state().position.us).toBeGreaterThanOrEqual(29_000_000);
    await until(() => guide().phase !== 'playing');
    expect([guide().index, state().position.us]).toEqual([1, 32_000_000]);
  });

  it('that cannot run gets a sentence, and the others still play', async () => {
    const { play, player, guide, state } = await openSpeaker();
    await play([{ ...first, lab: 'nowhere' }, { ...first, knobs: { 'nobody.workers': 1 } }, first]);
    expect(guide().card?.subtitle).toBe('There is no lab called nowhere.');
    await done(player.nextSlide());
    expect(guide().card?.subtitle).toMatch(/nobody/);
    await done(player.nextSlide());
    expect([guide().card, state().labId, state().position.us]).toEqual([null, 'raft', 1_000_000]);
  });

  it('of another revision warns', async () => {
    const { play, notices } = await openSpeaker();
    await play([{ ...first, revision: '00000000' }]);
    expect(notices()).toEqual(['Slide 1: Made by another version; this run may differ.']);
  });

  it('withholds the cause of an outage as the page did when it was added', async () => {
    const { enter, slideHere, play, player } = await openSpeaker();
    const { useCause, tellCause } = await import('../../state/cause');
    const lab = 'outages/slack-2022';
    await enter(lab);
    const slides: RunSlide[] = [];
    for (const openIn of [lab, null]) {
      useCause.setState({ openIn });
      const slide = await done(slideHere());
      if (slide?.ok) slides.push(slide.value);
    }
    await play(slides);
    expect(useCause.getState().openIn).toBe(lab);
    await done(player.nextSlide());
    expect(useCause.getState().openIn).toBeNull();
    await done(player.previousSlide());
    expect(useCause.getState().openIn).toBe(lab);
    tellCause();
    expect(useCause.getState().openIn).toBeNull();
  });

  it('keeps its look when it is opened in its lab and added again, until another run opens', async () => {
    const { enter, slideHere, guide, controller } = await openSpeaker();
    const { openSlide } = await import('./open-slide');
    const look = {
      nodes: ['s1'],
      chart: 'latency',
      picture: { cards: ['lb', 's1'], opened: [{ id: 'lb' }] },
    };
    await enter('load-balancing');
    vi.stubGlobal('location', { hash: '#/load-balancing' });
    openSlide({ lab: 'load-balancing', atSec: 2, caption: '', look }, 1);
    await until(() => guide().openedSlide !== null);
    await done(controller.runUntil(3e6));
    expect(await done(slideHere())).toMatchObject({ value: { atSec: 3, look } });
    await done(controller.restart());
    expect(guide().openedSlide).toBeNull();
  });

  it('opens the card of its message, and passes no dragged card on', async () => {
    const { play, player } = await openSpeaker();
    const { useSelectedMessage } = await import('../../diagram/canvas/letter/select-message');
    const { loadPositions, savePositions } = await import('../../diagram/canvas/stored-positions');
    const selection = { kind: 'message', link: 0, number: 1 } as const;
    const runs = await play([first, { ...first, selection }]);
    savePositions('build', { a: { x: 1, y: 2 } });
    await done(player.nextSlide());
    expect([useSelectedMessage.getState().message, loadPositions('build')]).toEqual([selection, {}]);
    savePositions('build', { a: { x: 1, y: 2 } });
    runs.close();
    expect(loadPositions('build')).toEqual({});
  });

  it('is simulated before the key is pressed, and fast presses lose nothing', async () => {
    const { play, player, guide, worker, state } = await openSpeaker();
    const runs = await play([
      first,
      { ...first, lab: 'saga' },
      { title: 'Pause' },
      first,
      { ...first, lab: 'cap' },
    ]);
    const opens = () => worker().got.flatMap((message) => (message.type === 'open' ? message.lab : []));
    await until(() => opens().includes('saga'));
    await done(Promise.all([1, 2, 3, 4].map(() => player.nextSlide())));
    expect([guide().index, state().labId]).toEqual([4, 'cap']);
    runs.close();
    await settle();
    const closed = worker().got.filter(({ type }) => type === 'close');
    expect(opens().length - closed.length, 'runs that are still open').toBe(1);
  });
});

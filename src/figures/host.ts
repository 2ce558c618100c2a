/** Runs the figures of one story page, in the playground's worker. */
import { loadFigures } from '../labs/figures';
import { EssayPlayer } from './essay-player';
import type { Act, FrameReply, FrameRequest, FromFigures, ToFigures } from './messages';
import type { Player } from './player';
import { StepPlayer } from './steps/player';

/** Real seconds of play between two links. */
const LINK_EVERY_SEC = 0.25;

interface Opened {
  player: Player;
  sinceLinkSec: number;
}

/** @throws Error when the page is of a version that has other figures */
async function open({ lab, figure }: FrameRequest): Promise<Player> {
  if (typeof figure === 'number') return StepPlayer.open(lab, figure);
  const found = (await loadFigures(lab)).find(({ id }) => id === figure);
  if (!found) throw new Error(`${lab} has no figure ${figure}.`);
  return EssayPlayer.open(lab, found);
}

function apply(player: Player, act: Act, isStill: boolean): void {
  if (act.does === 'replay') player.start(player.value);
  else if (isStill) player.showStill(act.does === 'choose' ? act.value : 1 - player.value);
  else if (act.does === 'choose') player.start(act.value);
  else player.press();
}

async function frameOf(opened: Opened, { figure, width, acts, elapsedSec, isStill }: FrameRequest) {
  const { player } = opened;
  for (const act of acts) apply(player, act, isStill);
  player.play(elapsedSec);
  const { says, ...picture } = await player.draw(width);
  const { progress, value } = player;
  const isAtRest = progress >= 1 || elapsedSec === 0;
  const isPressed = isStill && acts.length > 0 ? value === 1 : player.isPressed;
  const reply: FrameReply = { figure, picture, progress, isPressed, isOther: value !== player.initial };
  if (progress >= 1 || isStill) reply.says = says;
  opened.sinceLinkSec += elapsedSec;
  if (isAtRest || opened.sinceLinkSec >= LINK_EVERY_SEC) {
    opened.sinceLinkSec = 0;
    reply.href = await player.link();
  }
  return reply;
}

/** The page asks for a frame of a figure only when it has the one before. */
export function serve(port: MessagePort): void {
  const all = new Map<FrameRequest['figure'], Opened>();
  const answer = async (request: FrameRequest): Promise<FromFigures> => {
    try {
      const opened = all.get(request.figure) ?? { player: await open(request), sinceLinkSec: 0 };
      all.set(request.figure, opened);
      return await frameOf(opened, request);
    } catch (error) {
      return { figure: request.figure, problem: String(error) };
    }
  };
  port.onmessage = ({ data }: MessageEvent<ToFigures>) => {
    if ('forget' in data) all.delete(data.forget);
    else
      void answer(data).then((reply) => {
        port.postMessage(reply);
      });
  };
}

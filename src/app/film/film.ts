/** Makes a film from a second run beside the one on screen, which stays where it is. */
import { invitationOf } from '../beats/store';
import { fileName } from '../export/names';
import { saveBlob } from '../export/save';
import { openedCards, useShownPicture } from '../inside/open-cards';
import { loadDrawers } from '../instruments/drawers';
import { openedNodes, type Wish } from '../picture/first';
import { controller } from '../run/controller';
import { useLab } from '../run/store';
import { Camera } from './camera';
import type { Encoder } from './encoders';

/** A film has the opened cards of the screen. Without any it has the whole topology. */
function wishOnScreen(): Omit<Wish, 'absent'> {
  const { shown } = useShownPicture.getState();
  const opened = shown ? openedCards(shown.opening) : [];
  const opening = opened.length > 0 ? (shown?.opening ?? null) : null;
  return { cards: opening?.cards ?? null, opening, opened };
}

/**
 * Draws the pictures at these simulated times, and saves the file.
 * @param goesOn is told the share that is done, and ends the work by returning false
 * @returns whether the file was saved
 */
export async function saveFilm(
  times: readonly number[],
  speed: number,
  encode: (camera: Camera) => Encoder,
  goesOn: (share: number) => boolean,
): Promise<boolean> {
  const { opened } = useLab.getState();
  const place = controller.place();
  const run = place && opened && (await controller.openBeside(place.spec));
  if (!place || !opened || run === null) return false;
  try {
    const [atUs = 0] = times;
    await Promise.all([document.fonts.ready, controller.ask('runUntil', { us: atUs }, run)]);
    const wish = wishOnScreen();
    const camera = new Camera({ ...place.lab, invitation: invitationOf(useLab.getState()) }, opened, wish);
    const cards = openedNodes(opened.nodes, wish.opened);
    const ask = cards.length > 0 ? { opened: { cards, names: place.lab.names ?? {} } } : {};
    const { take, finish, ending } = encode(camera);
    let taken = 0;
    for (const us of times) {
      const still =
        goesOn(taken / times.length) && (await controller.ask('still', { us, speed, ...ask }, run));
      if (!still) break;
      await loadDrawers(still.insides);
      camera.draw(still);
      await take();
      taken++;
    }
    const file = await finish();
    if (taken < times.length) return false;
    saveBlob(
      file,
      fileName({ labId: place.labId, seed: place.spec.seed, what: 'film', ending, atUs, toUs: times.at(-1) }),
    );
    return true;
  } finally {
    controller.closeBeside(run);
  }
}

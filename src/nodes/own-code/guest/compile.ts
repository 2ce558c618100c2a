/** From the source of a program to the image from which its nodes start. */
import type { Paged } from '../../../kernel/index';
import type { Guest } from './guest';
import { withoutImports } from './imports';
import { GuestStopped } from './limits';
import type { Program } from './program';
import { asFunction, javaScriptOf } from './script';
import { explained } from './syntax/problem';
import { guarded } from '../shared/watchdog';

const KEPT = 8;
const compiled: (Program & { image: Paged })[] = [];

/** @param guest does the work if the program is new, and loses its state @throws GuestStopped for a syntax error */
export function firstImage({ language, source }: Program, guest: Guest): Paged {
  const known = compiled.find((one) => one.language === language && one.source === source);
  if (known) return known.image;
  try {
    const image = guarded(() => compile(javaScriptOf({ language, source }), guest));
    if (compiled.unshift({ language, source, image }) > KEPT) compiled.pop();
    return image;
  } catch (error) {
    const isSyntaxError = error instanceof GuestStopped && error.message.includes('SyntaxError');
    throw isSyntaxError ? explained(error, { language, source }) : error;
  }
}

function compile(code: string, guest: Guest): Paged {
  try {
    return guest.compile(asFunction(code));
  } catch (error) {
    const script = withoutImports(code);
    if (!(error instanceof GuestStopped) || script === code) throw error;
    return guest.compile(asFunction(script));
  }
}

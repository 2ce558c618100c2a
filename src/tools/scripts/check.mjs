/** `npm run check`: types, lint, format and dead code. */
import { prepare } from './prepare.mjs';

prepare();
const { checkSource, close } = await import('./checks.mjs');

await checkSource();
close();

/** The script of a thread that searches or sweeps for a program. */
import { wholeCatalogue } from './at-hand';
import { serveThread } from './threads';

await serveThread(wholeCatalogue);

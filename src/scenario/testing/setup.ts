/** Loads all kinds and invariants in advance, so that tests can build any model at once. */
import { loadAllParts } from '../parts';

await loadAllParts();

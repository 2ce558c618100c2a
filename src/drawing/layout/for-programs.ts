/** The layouts that only runs with user code need. They are loaded on demand. */
export { placeCrowd } from './crowd';
export { placeFacing } from './facing';

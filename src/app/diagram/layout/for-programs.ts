export { placeCrowd } from './crowd';
export { placeFacing } from './facing';

/** Loads all code in advance, so that tests of hosts need not wait for files. */
import { together } from '../../scenario/model/parts';
import { MODULES } from '../parts';

await together(...Object.values(MODULES).map((part) => part.load()));

/** The twenty challenges, from easy to hard. */
import type { Challenge } from '../types';
import { BASIC } from './basic';
import { HARD } from './hard';
import { MIDDLE } from './middle';

export const CHALLENGES: readonly Challenge[] = [...BASIC, ...MIDDLE, ...HARD];

/** A right and a tempting solution of each exercise. */
import { readFileSync } from 'node:fs';
import type { Program } from '../../scenario/system/types';

/** From the root of the project. */
export const solutionPath = (name: string): string => `src/exercises/testing/solutions/${name}.js`;

export const js = (source: string): Program => ({ language: 'js', source });
export const rightSolution = (id: string): Program => js(readFileSync(solutionPath(id), 'utf8'));
export const temptingSolution = (id: string): Program => rightSolution(`${id}.tempting`);

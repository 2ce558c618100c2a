/**
 * Bundles the helpers with which cards, stepping and the *Why?* panel explain a failure of the user's own code. They
 * are loaded on demand, and shared code reaches them through `forCases`.
 */
import { forCases } from './for-cases';
import { foundIn, isKeyEvent } from './history/found';
import { lossSteps } from './stepping/losses';
import { trailFor } from './stepping/trail';
import { onTrail } from './stepping/trail-step';
import { caseStory } from './trace/case-story';

const parts = { caseStory, foundIn, isKeyEvent, lossSteps, onTrail, trailFor };

export type CaseParts = typeof parts;

export function explainCases(): void {
  forCases.parts = parts;
}

/**
 * Bundles the helpers with which cards, stepping and the *Why?* panel explain a failure of the user's own code. They
 * are loaded on demand, and shared code reaches them through `forCases`.
 */
import { forCases } from './for-cases';
import { failureIn, isKeyEvent } from './history/failure';
import { lossSteps } from './stepping/losses';
import { trailFor } from './stepping/trail';
import { positionOnTrail } from './stepping/trail-step';
import { caseStory } from './trace/case-story';

const helpers = { caseStory, failureIn, isKeyEvent, lossSteps, positionOnTrail, trailFor };

export type FailureHelpers = typeof helpers;

export function installFailureHelpers(): void {
  forCases.parts = helpers;
}

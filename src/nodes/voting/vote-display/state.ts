import type { Report } from '../messages';

export type DisplayState = { reports: Map<number, Report>; lookedAtUs: number };

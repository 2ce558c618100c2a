/** What the player of an outage and its story page both say. */

export const STOP_NAMES = ['Healthy', 'The trigger', 'Does it recover?', 'You are on call', 'What they did'];

export const A_MODEL = 'A model of the mechanism. Its sizes are made up.';

/** Stands beside an act that has no `inReport`. */
export const NOT_IN_REPORT = 'The report does not say that the operators tried exactly this.';

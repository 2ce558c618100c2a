import { A_TO_L } from './former-questions-a-to-l';
import { M_TO_Z } from './former-questions-m-to-z';

/**
 * Reworded questions of the stories: lab id → former words → today's words, both without Markdown marks. The interview
 * stores an answer under the words of its question, and finds older answers by this table.
 */
export const FORMER_QUESTIONS: Record<string, Record<string, string>> = { ...A_TO_L, ...M_TO_Z };

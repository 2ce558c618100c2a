type Rewordings = Record<string, string>;

const files = import.meta.glob<Rewordings>('./*/former-questions.json', { eager: true, import: 'default' });

/**
 * Reworded questions of the stories: lab id → former words → today's words, both without Markdown marks. The interview
 * stores an answer under the words of its question, and finds older answers by this table.
 */
export const FORMER_QUESTIONS: Record<string, Rewordings> = Object.fromEntries(
  Object.entries(files).map(([path, rewordings]) => [path.split('/')[1], rewordings]),
);

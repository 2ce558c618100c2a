/** Loads the interview questions from the labs' stories, and lists the topics from which a round can be drawn. */
import { labEntries, loadLab } from '../../../labs/index';
import { COURSE, ROUTES } from '../../../labs/routes';
import type { StoryNode } from '../../../scenario/lab/story';
import { loadStory } from '../panels/stories';

export interface Question {
  lab: string;
  /** The text of the question, which also identifies it within its lab. */
  words: string;
  /** Its index in the lab, whose easiest question comes first. */
  rank: number;
  answer: readonly StoryNode[];
}

export const TOPICS = [
  ...ROUTES,
  {
    id: 'systems',
    title: 'Design a whole system',
    labs: labEntries.filter(({ family }) => family === 'systems').map(({ id }) => id),
  },
  { id: 'all', title: 'All labs', labs: COURSE },
];

/** The title of a topic, or of a lab. */
export function titleOf(id: string): string {
  return [...TOPICS, ...labEntries].find((one) => one.id === id)?.title ?? id;
}

/** All nodes of a text, with those inside them. */
function flattenNodes(nodes: readonly StoryNode[]): StoryNode[] {
  return nodes.flatMap((node) =>
    typeof node === 'object' && 'inner' in node ? [node, ...flattenNodes(node.inner)] : node,
  );
}

export async function loadQuestions(lab: string): Promise<Question[]> {
  const storyQuestions = (await loadStory(lab))?.sections.flatMap(({ questions }) => questions) ?? [];
  return storyQuestions.map(({ question, answer }, rank) => {
    const textNodes = flattenNodes(question).filter((node) => typeof node === 'string');
    return { lab, words: textNodes.join(''), rank, answer };
  });
}

/** The questions of a topic, lab by lab. */
export async function loadTopic(id: string): Promise<Question[]> {
  const labs = TOPICS.find((topic) => topic.id === id)?.labs ?? [];
  return (await Promise.all(labs.map(loadQuestions))).flat();
}

/** The questions of a lab, and the experiments to which their answers lead. */
export async function loadQuestionsAndExperiments(id: string) {
  const [questions, lab] = await Promise.all([loadQuestions(id), loadLab(id)]);
  return { questions, experiments: lab?.experiments ?? [] };
}

function experimentOf(node: StoryNode): string | null {
  if (typeof node === 'string') return null;
  return node.tag === 'a' && node.to.kind === 'experiment' ? node.to.id : null;
}

/** Ids of the experiments that an answer links to in its sentences. */
export function linkedExperimentIds(answer: readonly StoryNode[]): string[] {
  return flattenNodes(answer).flatMap((node) => experimentOf(node) ?? []);
}

/** The path that opens a lab with its interview, and runs an experiment. */
export function runPath(lab: string, experiment: string): string {
  return `/${lab}/interview/run/${experiment}`;
}

/**
 * Adapts an answer for display outside its lab: experiments link to the lab, and links into the diagram become text.
 */
export function toStandaloneAnswer(nodes: readonly StoryNode[], lab: string): StoryNode[] {
  return nodes.flatMap((node): StoryNode[] => {
    if (typeof node === 'string' || !('inner' in node)) return [node];
    const inner = toStandaloneAnswer(node.inner, lab);
    const link = (id: string): StoryNode => ({
      tag: 'a',
      to: { kind: 'lab', href: `#${runPath(lab, id)}` },
      inner,
    });
    if (node.tag === 'experiment') return [{ tag: 'p', inner: [link(node.id)] }];
    if (node.tag !== 'a' || 'href' in node.to) return [{ ...node, inner }];
    return node.to.kind === 'experiment' ? [link(node.to.id)] : inner;
  });
}

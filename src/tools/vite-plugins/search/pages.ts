/** The pages of the site, as entries of the search. */
import type { SearchEntry } from '../../../app/features/search/entry';
import { GLOSSARY, LIST } from '../stories/content';

function page(title: string, href: string, passage: string, keywords: string): SearchEntry {
  return { type: 'Page', title, href, passages: [passage], keywords: [keywords] };
}

export const PAGES: readonly SearchEntry[] = [
  page(
    'Prepare an interview',
    '#/interview',
    'Answer interview questions, and check each answer in a run.',
    'system design interview practice, quiz, flashcards',
  ),
  page('Build a system', '#/build', 'Draw a system, then break it.', 'builder, editor, architecture'),
  page(
    'Design challenges',
    '#/challenges',
    'Design a system that survives faults.',
    'system design practice',
  ),
  page(
    'Code exercises',
    '#/code',
    'Program a node, from echo to Raft, and have it checked under faults.',
    'coding exercises, JavaScript, TypeScript, Maelstrom, Gossip Glomers',
  ),
  page(
    'Example talk',
    '#/talk/guide/how-systems-fail',
    'How systems fail, in slides that run.',
    'presentation, demo',
  ),
  page('Your talk', '#/talks', 'Edit and present the slides that you have added.', 'presentation'),
  page('Teach a class', '#/class', 'Set a task, and read the results.', 'students, homework, grades'),
  page('Stories', LIST, 'Read about each pattern and outage, with figures that run.', 'essays, articles'),
  page('Glossary', GLOSSARY, 'The terms of distributed systems, in a sentence each.', 'definitions'),
];

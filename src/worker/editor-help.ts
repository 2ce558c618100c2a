/** The background jobs of the code editor. They compile the learner's code, and never run it. */
import { membersOf, syntaxMarkOf } from '../exercises/runs/editor-help';
import { loadLanguages } from '../nodes/languages';
import type { Program } from '../scenario/system/types';
import type { HostOptions } from './host-options';
import type { JobFactory } from './jobs';
import { awaitCode } from '../frames/loading';

async function load(language: Program['language'], { post }: HostOptions): Promise<void> {
  await awaitCode(Promise.resolve(loadLanguages([language])), (loading) => {
    post({ type: 'loading', loading });
  });
}

export const syntax: JobFactory<'syntax'> = async (language, options) => {
  await load(language, options);
  return (source) => syntaxMarkOf({ language, source });
};

export const members: JobFactory<'members'> = async (_plan, options) => {
  await load('js', options);
  return membersOf;
};

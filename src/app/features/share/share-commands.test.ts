import { describe, expect, it } from 'vitest';
import { useLab } from '../../state/run/store';
import { findCommands } from '../commands/find';
import { shareCommands, shareEntries } from './share-commands';

const offeredIn = (labId: string): string[] =>
  shareEntries({ labId }).flatMap(({ title, refusal }) => (refusal ? [] : title));

describe('the menu Share', () => {
  it('has six entries, and in an exercise only those that work there', () => {
    const files = ['Save a picture…', 'Save a video…', 'Save data…'];
    for (const id of ['raft', 'build', 'outages/slack-2022'])
      expect(offeredIn(id)).toEqual(['Copy link', 'Embed…', ...files, 'Make an assignment…']);
    expect(offeredIn('code/echo')).toEqual(['Copy link', ...files]);
  });

  it.each([
    ['svg', 'Save a picture…'],
    ['gif', 'Save a video…'],
    ['csv', 'Save data…'],
    ['ShiViz', 'Trace as a ShiViz log'],
  ])('is found by the format %s', (text, title) => {
    const [best] = findCommands(shareCommands(useLab.getState()), text);
    expect(best.commands[0].title).toBe(title);
  });
});

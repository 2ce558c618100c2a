/** The command palette's entries for *Why?*, which shows the causes of an event or replays a request. */
import type { Command } from '../../state/actions/action';
import { shortcutOf } from '../../state/actions/keys';
import type { LabState } from '../../state/run/store';
import { askWhy } from '../../state/why/ask-why';
import { closeChain, showChain, useWhy } from '../../state/why/store';

export function whyCommands({ selection, position }: Pick<LabState, 'selection' | 'position'>): Command[] {
  const group = 'Why';
  const hasChain = useWhy.getState().chain !== null;
  const lastEventCommand: Command = {
    id: 'why event',
    group,
    title: 'Why did the last event happen?',
    keywords: ['cause', 'reason', 'chain'],
    run: () => void showChain({ about: 'event', event: position.events }),
  };
  const leave: Command = { id: 'why leave', group, title: 'Leave the causal chain', run: closeChain };
  const replay: Command = {
    id: 'why',
    group,
    title: 'Why? Replay the latest failed or slow request',
    shortcut: shortcutOf('why'),
    run: () => void askWhy(null),
  };
  const commands = hasChain ? [replay, lastEventCommand, leave] : [replay, lastEventCommand];
  if (selection?.kind === 'node') {
    const { id } = selection;
    const run = (): void => void showChain({ about: 'node', node: id });
    return [{ id: 'why node', group, title: `Why did ${id} change last?`, run }, ...commands];
  }
  if (selection?.kind !== 'message') return commands;
  const { link, number } = selection;
  const run = (): void => void showChain({ about: 'message', link, number });
  return [{ id: 'why message', group, title: 'Why was this message sent?', run }, ...commands];
}

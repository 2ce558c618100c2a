import { stepGridOf } from '../../../scenario/beats';
import { shownSignals } from '../../charts/live/signal-figures';
import { beatOn, beatsFor, useBeats } from '../../state/beats/store';
import { useShownCards } from '../../state/open-views';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';

/** Tells the run on screen and the pinned one what the charts count, so that cards and narration show the same. */
export function followChartContext(): void {
  let sent: readonly unknown[] = [];
  const send = (): void => {
    const state = useLab.getState();
    const { lab, opened, baseline } = state;
    const [beats, staged] = [beatsFor(state), beatOn(state)];
    const now = [opened, beats, staged, baseline?.run, useShownCards.getState().cards];
    if (!lab || !opened || now.every((one, i) => one === sent[i])) return;
    sent = now;
    const step = beats && staged && stepGridOf(lab, beats, staged.now.atUs, staged.endUs);
    const context = { scope: shownSignals().scope, step };
    void controller.look('chartContext', { context });
    if (baseline) void controller.look('chartContext', { context }, baseline.run);
  };
  for (const store of [useLab, useBeats, useShownCards]) store.subscribe(send);
  send();
}

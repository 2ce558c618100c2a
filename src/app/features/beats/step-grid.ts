import { stepGridOf } from '../../../scenario/beats';
import { beatOn, beatsFor } from '../../state/beats/store';
import { controller } from '../../state/run/controller';
import { useLab } from '../../state/run/store';

/** Tells the run on screen and the pinned one which windows the charts have, so that their cards show the same. */
export function followStepGrid(): void {
  let told: readonly unknown[] = [];
  useLab.subscribe((state) => {
    const { lab, opened, baseline } = state;
    const [beats, staged] = [beatsFor(state), beatOn(state)];
    const now = staged ? [staged, opened, baseline?.run] : [];
    if (now.length === told.length && now.every((one, i) => one === told[i])) return;
    told = now;
    const grid = lab && beats && staged && stepGridOf(lab, beats, staged.now.atUs, staged.endUs);
    void controller.look('stepGrid', { grid });
    if (baseline) void controller.look('stepGrid', { grid }, baseline.run);
  });
}

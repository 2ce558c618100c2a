/** Plays a figure of an essay, and applies what the reader does with its control. */
import type { Input } from '../kernel/shared/input';
import { changeBranch } from '../run/shared/log';
import type { StoryFigure } from '../scenario/lab/story-figure';
import { OWN_LAB } from '../scenario/system/types';
import { countersOf, drawFrame, surveyOf, type Survey } from './frame';
import { linkTo } from './link';
import type { Control, Width } from './messages';
import type { Player } from './player';
import { FigureRun, initialValueOf, inputsAt, isPress, loadFigure, usOf, type LoadedFigure } from './run';

export function controlOf(figure: StoryFigure): Control {
  const { control } = figure;
  if (control.is === 'button') return { is: 'button', label: control.label, undo: control.undo?.label };
  const options = control.options.map(({ label }) => label);
  return { is: control.is, label: control.label, options, initial: initialValueOf(figure) };
}

export class EssayPlayer implements Player {
  readonly initial: number;
  value: number;
  run: FigureRun;
  private readonly loaded: LoadedFigure;
  private readonly survey: Survey;
  /** The state of the button since the reader has taken it over in this run. */
  private pressed: boolean | null = null;

  private constructor(loaded: LoadedFigure, survey: Survey) {
    this.loaded = loaded;
    this.survey = survey;
    this.initial = initialValueOf(loaded.figure);
    this.value = this.initial;
    this.run = new FigureRun(loaded, this.value);
  }

  static async open(labId: string, figure: StoryFigure): Promise<EssayPlayer> {
    const loaded = await loadFigure(labId, figure);
    return new EssayPlayer(loaded, surveyOf(loaded));
  }

  get progress(): number {
    const { session, fromUs, endUs } = this.run;
    return (session.playheadUs - fromUs) / (endUs - fromUs);
  }

  get isPressed(): boolean {
    const { control } = this.loaded.figure;
    if (control.is !== 'button') return false;
    const isPast = (sec = Infinity): boolean => this.value === 1 && usOf(sec) <= this.run.session.playheadUs;
    return this.pressed ?? (isPast(control.atSec) && !isPast(control.undo?.atSec));
  }

  start(value: number): void {
    this.value = value;
    this.pressed = null;
    this.run = new FigureRun(this.loaded, value);
  }

  showStill(value: number): void {
    this.start(value);
    this.run.advance(usOf(this.loaded.figure.stillSec));
  }

  press(): void {
    const { figure, lab } = this.loaded;
    const { control } = figure;
    if (control.is !== 'button') return;
    const { session } = this.run;
    const undo = this.isPressed ? control.undo : undefined;
    // The figure's own presses that are still to come are left to the reader.
    const isKept = (input: Input): boolean =>
      this.pressed !== null || !isPress(input) || input.atUs <= session.playheadUs;
    const added = inputsAt(lab, (undo ?? control).inputs, session.playheadUs + 1);
    const inputs = [...session.branch.inputs.filter(isKept), ...added].sort((a, b) => a.atUs - b.atUs);
    session.log = changeBranch(session.log, { inputs });
    session.sim.setInputs(inputs);
    this.run.advance(session.playheadUs + 1);
    this.pressed = !undo;
    this.value = 0;
    this.goOnFor(figure.toSec - (undo?.atSec ?? control.atSec));
  }

  private goOnFor(sec: number): void {
    this.run.endUs = Math.max(this.run.endUs, this.run.session.playheadUs + usOf(sec));
  }

  play(sec: number): void {
    const { run } = this;
    run.advance(Math.min(run.endUs, run.session.playheadUs + usOf(sec * (run.figure.pace ?? 1))));
  }

  async draw(width: Width) {
    const says = countersOf(this.run).map(({ number, says }) => `${number} ${says}`);
    return { ...(await drawFrame(this.run, this.survey, width)), says: says.join(', ') };
  }

  link(): Promise<string> {
    const { figure, labId, lab } = this.loaded;
    const speed = figure.pace ?? 1;
    if (!figure.system) return linkTo(labId, this.run.session, { speed });
    return linkTo(OWN_LAB, this.run.session, { speed, scenario: lab.scenario });
  }
}

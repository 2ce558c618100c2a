/** A figure of a story: its still and its caption, and the controls that `figures/live` brings to life. */
import type { ReactNode } from 'react';
import type { Control } from '../../../figures/messages';
import { PHONE_QUERY } from '../../../figures/phone';
import { pictureName } from './content';
import type { DrawnFigure, StoryStep } from './steps-types';

interface Place {
  /** The id of the lab, or `outages/<id>`. */
  labId: string;
  root: string;
}

/** Words that share one place, which has the width of the longest. */
function OneOf({ all, index }: { all: readonly string[]; index: number }) {
  return all.map((words, i) => (
    <span key={i} className={i === index ? undefined : 'off'}>
      {words}
    </span>
  ));
}

function ControlOf({ control, isLabelShown }: { control: Control; isLabelShown: boolean }) {
  if (control.is === 'button')
    return (
      <button type="button" className="press">
        <OneOf all={[control.label, control.undo ?? []].flat()} index={0} />
      </button>
    );
  const { label, options, initial } = control;
  if (control.is === 'slider')
    return (
      <div className="slider">
        <label>
          <span className="name">{label}</span>
          <input type="range" min={0} max={options.length - 1} defaultValue={initial} />
        </label>
        <span className="value" aria-hidden>
          <OneOf all={options} index={initial} />
        </span>
      </div>
    );
  return (
    <div className="choice" role="radiogroup" aria-label={label}>
      {isLabelShown && (
        <span className="name" aria-hidden>
          {label}
        </span>
      )}
      <span className="options">
        {options.map((words, i) => (
          <label key={i}>
            <input type="radio" name="option" value={i} defaultChecked={i === initial} />
            <span>{words}</span>
          </label>
        ))}
      </span>
    </div>
  );
}

interface FramedProps extends Place {
  figure: DrawnFigure;
  /** The id of a figure of an essay, or the index of a step. */
  id: string | number;
  children: ReactNode;
}

function Framed({ figure: { wide, phone, alt, href, control }, id, labId, root, children }: FramedProps) {
  const isStep = typeof id === 'number';
  return (
    <figure data-lab={labId} {...(isStep ? { 'data-step': id } : { 'data-figure': id })}>
      <div className="stage">
        <picture>
          <source
            media={PHONE_QUERY}
            srcSet={pictureName(id, 'phone')}
            width={Math.round(phone.width)}
            height={Math.round(phone.height)}
          />
          <img
            src={pictureName(id, 'wide')}
            width={Math.round(wide.width)}
            height={Math.round(wide.height)}
            alt={alt}
            loading={id === 0 ? undefined : 'lazy'}
          />
        </picture>
      </div>
      <form className="controls">
        <div className="progress" />
        {control && <ControlOf control={control} isLabelShown={!isStep} />}
        <button type="button" className="motion" aria-label="Play" />
        <span role="status" />
      </form>
      <figcaption>
        <p>{children}</p>
        <a className={isStep ? 'open button' : 'open'} href={root + href}>
          Open in the playground
        </a>
      </figcaption>
    </figure>
  );
}

interface FigureProps extends Place {
  step: StoryStep;
  index: number;
  /** Stands before the sentence of the step. */
  label: string;
}

export function Figure({ step, index, label, ...place }: FigureProps) {
  return (
    <Framed figure={step} id={index} {...place}>
      <b>{label}</b> {step.says}
    </Framed>
  );
}

interface EssayFigureProps extends Place {
  figures: ReadonlyMap<string, DrawnFigure>;
  id: string;
  caption: ReactNode;
}

/** @throws Error when the lab has no such figure */
export function EssayFigure({ figures, caption, ...place }: EssayFigureProps) {
  const figure = figures.get(place.id);
  if (!figure) throw new Error(`src/labs/${place.labId}/figures.ts has no figure called ${place.id}.`);
  return (
    <Framed figure={figure} {...place}>
      {caption}
    </Framed>
  );
}

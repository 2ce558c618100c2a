/** The texts of a slide, and whether the slide before plays on to it. Each change is stored at once. */
import { canPlayOn, isRunSlide, TALK_LIMITS, type TalkSlide } from '../../../scenario/formats/talks/talk';
import { announceOnMount } from '../../../ui/announce';
import { changeSlide } from './store';
import type { KeptSlide, KeptTalk } from './stored';
import styles from './talk-editor.module.css';

interface SlideFieldsProps {
  talk: KeptTalk;
  kept: KeptSlide;
  index: number;
  /** Gets the reason why a change was not stored, or null. */
  onResult: (problem: string | null) => void;
}

export function SlideFields({ talk, kept: { id, slide }, index, onResult }: SlideFieldsProps) {
  const previous = talk.slides[index - 1]?.slide;
  const change = (fields: Partial<TalkSlide>): void => {
    onResult(changeSlide(talk.id, id, (stored) => ({ ...stored, ...fields })));
  };
  const field = (name: 'caption' | 'title' | 'subtitle' | 'notes', value = '') => (
    <TextField
      {...FIELDS[name]}
      value={value}
      maxLength={TALK_LIMITS[name]}
      onChange={(text) => {
        change({
          [name]: name === 'notes' ? text : text.replace(/\s*\n\s*/g, ' '),
          ...(name === 'caption' && { autoCaption: undefined }),
        });
      }}
    />
  );
  return (
    <div className={styles.fields}>
      {isRunSlide(slide) ? field('caption', slide.caption) : field('title', slide.title)}
      {!isRunSlide(slide) && field('subtitle', slide.subtitle)}
      {field('notes', slide.notes)}
      {isRunSlide(slide) && isRunSlide(previous) && canPlayOn(previous, slide) && (
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={slide.playsOn === true}
            onChange={({ target }) => {
              change({ playsOn: target.checked });
            }}
          />
          Play on from slide {index} to this moment, instead of jumping
        </label>
      )}
    </div>
  );
}

const FIELDS = {
  caption: { label: 'Caption', placeholder: 'Without one, the audience sees the narration.' },
  title: { label: 'Title', placeholder: '' },
  subtitle: { label: 'Subtitle', placeholder: 'Your name, the event' },
  notes: { label: 'Speaker’s notes', placeholder: 'Not shown on the slide.' },
};

interface TextFieldProps {
  label: string;
  placeholder: string;
  value: string;
  maxLength: number;
  onChange: (text: string) => void;
}

function TextField({ label, onChange, ...rest }: TextFieldProps) {
  return (
    <label>
      <span>
        {label}
        {rest.value.length >= rest.maxLength && (
          <b role="status" ref={announceOnMount}>
            {' '}
            (at most {rest.maxLength} characters)
          </b>
        )}
      </span>
      <textarea
        {...rest}
        rows={2}
        onChange={({ target }) => {
          onChange(target.value);
        }}
      />
    </label>
  );
}

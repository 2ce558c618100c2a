/** The slides of a talk, to edit in place, reorder, open, replace and delete. */
import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react';
import { useEffect, useRef, useState, type DragEvent } from 'react';
import { flushSync } from 'react-dom';
import { isRunSlide, type RunSlide } from '../../../scenario/formats/talks/talk';
import { Button, IconButton } from '../../../ui/button';
import { selectSlide, useDialogs } from '../../state/dialogs';
import { captionedSlideHere } from './add';
import { withOwnTexts } from './caption';
import { openSlide } from './open-slide';
import { presentFrom } from './share-talk';
import { SlideCard } from './slide-card';
import { factsAfterHeading } from './slide-facts';
import { SlideFields } from './slide-fields';
import { slideHeading } from './slide-title';
import { changeSlide, deleteSlide, insertSlide, moveSlide } from './store';
import type { KeptSlide, KeptTalk } from './stored';
import styles from './talk-editor.module.css';
import { isRepeatedClick, type Edits } from './use-edits';

interface SlideListProps {
  talk: KeptTalk;
  edits: Edits;
  isInLab: boolean;
}

export function SlideList({ talk, edits, isInLab }: SlideListProps) {
  const [drag, setDrag] = useState<{ from: number; to: number } | null>(null);
  const selectedId = useDialogs(({ slideId }) => slideId);
  const selected = talk.slides.find(({ id }) => id === selectedId) ?? talk.slides.at(0);
  const [indexAtOpen] = useState(talk.slides.findIndex(({ id }) => id === selectedId));
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    list.current?.children.item(indexAtOpen)?.scrollIntoView({ block: 'nearest' });
  }, [indexAtOpen]);
  /** A row that moves or goes loses the focus, so the same button at the row's new place gets it. */
  const editAndFocus = (edit: () => void, index: number, button: string): void => {
    flushSync(edit);
    const row = list.current?.children.item(index) ?? list.current?.lastElementChild;
    (row?.querySelector<HTMLElement>(button) ?? document.querySelector<HTMLElement>('[data-undo]'))?.focus();
  };
  return (
    <ol ref={list} className={styles.slides} aria-label="Slides">
      {talk.slides.map((kept, index) => {
        const { id, slide } = kept;
        const onDragStart = ({ dataTransfer }: DragEvent): void => {
          // Firefox starts no drag without data. Plain text would be dropped into a caption.
          dataTransfer.setData('application/x-faultline-slide', id);
          dataTransfer.effectAllowed = 'move';
          setDrag({ from: index, to: index });
        };
        const onDragOver = (event: DragEvent): void => {
          if (!drag) return;
          event.preventDefault();
          if (drag.to !== index) setDrag({ ...drag, to: index });
        };
        const onDrop = (event: DragEvent): void => {
          const dragged = drag && talk.slides.at(drag.from);
          if (!dragged) return;
          event.preventDefault();
          setDrag(null);
          edits.report(moveSlide(talk.id, dragged.id, index));
        };
        return (
          <SlideCard
            key={id}
            number={index + 1}
            heading={
              <>
                <b>{slideHeading(slide)}</b> {factsAfterHeading(slide)}
              </>
            }
            summary={isRunSlide(slide) ? slide.caption : slide.title}
            isSelected={kept === selected}
            select={() => {
              selectSlide(id);
            }}
            tools={<OrderButtons {...{ talk, edits, kept, index, editAndFocus }} />}
            handle={{
              title: 'Drag to reorder',
              draggable: true,
              onDragStart,
              onDragEnd: () => {
                setDrag(null);
              },
            }}
            data-drop={drag?.to === index && drag.from !== index && (drag.from < index ? 'after' : 'before')}
            onDragEnter={onDragOver}
            onDragOver={onDragOver}
            onDrop={onDrop}
          >
            <SlideFields talk={talk} kept={kept} index={index} onResult={edits.report} />
            <MomentButtons {...{ talk, edits, kept, index, isInLab }} />
          </SlideCard>
        );
      })}
    </ol>
  );
}

interface RowProps extends Pick<SlideListProps, 'talk' | 'edits'> {
  kept: KeptSlide;
  index: number;
}

interface OrderButtonsProps extends RowProps {
  editAndFocus: (edit: () => void, index: number, button: string) => void;
}

function OrderButtons({ talk, edits, kept, index, editAndFocus }: OrderButtonsProps) {
  const moveButton = (way: 'up' | 'down', to: number) => (
    <IconButton
      label={`Move ${way}`}
      look="ghost"
      data-move={way}
      icon={way === 'up' ? <ArrowUp size={16} /> : <ArrowDown size={16} />}
      refusal={
        to < 0 ? 'This is the first slide.' : to < talk.slides.length ? null : 'This is the last slide.'
      }
      onClick={() => {
        const move = (): void => {
          edits.report(moveSlide(talk.id, kept.id, to));
        };
        editAndFocus(move, to, `[data-move="${way}"]`);
      }}
    />
  );
  const remove = (): void => {
    edits.offerUndo(deleteSlide(talk.id, kept.id), `Deleted slide ${index + 1}.`, () =>
      insertSlide(talk.id, kept, index),
    );
  };
  return (
    <>
      {moveButton('up', index - 1)}
      {moveButton('down', index + 1)}
      <IconButton
        label="Delete slide"
        look="ghost"
        data-delete
        icon={<Trash2 size={16} />}
        onClick={(click) => {
          if (!isRepeatedClick(click)) editAndFocus(remove, index, '[data-delete]');
        }}
      />
    </>
  );
}

function MomentButtons({
  talk,
  edits,
  kept: { id, slide },
  index,
  isInLab,
}: RowProps & { isInLab: boolean }) {
  const setMoment = (moment: RunSlide) => changeSlide(talk.id, id, (stored) => withOwnTexts(moment, stored));
  const replace = async (): Promise<void> => {
    const here = await captionedSlideHere();
    if (!isRunSlide(slide)) return;
    const { playsOn = true } = slide;
    const says = `Slide ${index + 1} has the moment on screen now, ${slide.autoCaption ? 'with a new caption' : 'and keeps its texts'}.`;
    edits.offerUndo(here.ok ? setMoment({ ...here.value, playsOn }) : here.problem, says, () =>
      setMoment(slide),
    );
  };
  return (
    <div className={styles.buttons}>
      <Button
        size="small"
        onClick={() => {
          presentFrom(talk, index);
        }}
      >
        Present from here
      </Button>
      {isRunSlide(slide) && (
        <Button
          size="small"
          onClick={() => {
            selectSlide(id);
            openSlide(slide, index + 1);
          }}
        >
          Open in its lab
        </Button>
      )}
      {isRunSlide(slide) && isInLab && (
        <Button size="small" onClick={() => void replace()}>
          Replace with the moment on screen
        </Button>
      )}
    </div>
  );
}

/** The diagram of an embedded lab. It reports the height that the iframe needs to show everything without scrolling. */
import { ArrowDown } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../../ui/button';
import { ActionBar } from '../../diagram/canvas/action-bar';
import { ActionMenu } from '../../diagram/canvas/action-menu';
import { ChosenMessage } from '../../diagram/canvas/letter';
import { useSize } from '../../../ui/use-size';
import { ErrorGuard } from '../../state/loading/guard';
import { isInTalk, useGuide } from '../../state/guide';
import { LoadError } from '../../state/loading/load-error';
import { useLab } from '../../state/run/store';
import { useShare } from '../../state/share';
import { TOPOLOGY, viewBesideCode } from '../../state/view-choice';
import { useOpeningCards } from '../../views/use-opening-cards';
import { useShownViews } from '../../views/use-shown-views';
import { FittedViews } from '../stage/fitted-views';
import { CODE_HEIGHT, type CodeLayout } from './code-layout';
import styles from './embed.module.css';
import { SIDE_BY_SIDE_MIN_PX, ViewLayout } from '../../views/view-layout';
import { FULL_DIAGRAM_HEIGHT, requestEmbedHeight, MIN_DIAGRAM_HEIGHT } from '../../state/embed-height';

interface EmbedDiagramProps {
  isLocked: boolean;
  chartsHeight: number;
  codeLayout: CodeLayout;
}

export function EmbedDiagram({ isLocked, chartsHeight, codeLayout }: EmbedDiagramProps) {
  const viewport = useRef<HTMLDivElement>(null);
  const diagram = useRef<HTMLDivElement>(null);
  const [viewportSize, size] = [useSize(viewport), useSize(diagram)];
  const { open, opening } = useShownViews();
  const cards = useOpeningCards(opening);
  const isNarrow = size !== null && size.width < SIDE_BY_SIDE_MIN_PX;
  // Stacked views have a height of their own only in a narrow window. Without its default layout, a view is given one.
  const onlyView = codeLayout === 'beside' && isNarrow ? viewBesideCode(open, opening) : null;
  const layout =
    onlyView === null
      ? { open, opening }
      : { open: [onlyView], opening: onlyView === TOPOLOGY ? opening : null };
  // Either view may be the subject of a slide.
  const isFitted = useGuide(isInTalk) && open.length > 1 && (isNarrow ? codeLayout === 'beside' : !opening);
  const missing = useLab((state) => state.missing);
  const isRunOpen = useLab(({ opened }) => opened !== null);
  const awaitsGuide = useShare((share) => share.awaitsGuide);
  const isShown = isRunOpen && !awaitsGuide;
  const [isScrolled, setScrolled] = useState(false);
  const hasMore = !isScrolled && size && viewportSize && size.height > viewportSize.height;
  useEffect(() => {
    // After a change of width, wait for the layout to settle before measuring.
    const timer = setTimeout(() => {
      if (isShown && viewport.current && diagram.current)
        reportRequiredHeight(viewport.current, diagram.current, chartsHeight, codeLayout);
    }, 150);
    return () => {
      clearTimeout(timer);
    };
  }, [isShown, viewportSize, size, chartsHeight, codeLayout]);
  return (
    <div
      ref={viewport}
      className={styles.viewport}
      role="group"
      aria-label="Diagram"
      tabIndex={isLocked ? 0 : -1}
      onScroll={({ currentTarget }) => {
        setScrolled(currentTarget.scrollTop > 0);
      }}
    >
      <div
        ref={diagram}
        inert={isLocked}
        className={styles.diagram}
        // The wheel must scroll the page instead of zooming the diagram.
        onWheelCapture={(event) => {
          event.stopPropagation();
        }}
      >
        {missing && <LoadError {...missing} />}
        {size && size.width > 0 && isShown && (
          <ErrorGuard what="The diagram">
            {isFitted ? (
              <FittedViews size={size} isStacked={isNarrow} open={open} opening={opening} cards={cards} />
            ) : (
              <ViewLayout width={size.width} {...layout} cards={cards} />
            )}
          </ErrorGuard>
        )}
      </div>
      {hasMore && (
        <div className={styles.more}>
          <Button
            size="small"
            onClick={() => viewport.current?.scrollBy({ top: viewportSize.height, behavior: 'smooth' })}
          >
            More below <ArrowDown size={14} aria-hidden="true" />
          </Button>
        </div>
      )}
      {!isLocked && <ActionBar />}
      <ActionMenu />
      <ChosenMessage />
    </div>
  );
}

function reportRequiredHeight(
  viewport: HTMLElement,
  diagram: HTMLElement,
  chartsHeight: number,
  codeLayout: CodeLayout,
): void {
  const footerHeight = viewport.parentElement?.nextElementSibling?.getBoundingClientRect().height ?? 0;
  // Briefly stop the diagram from stretching, to measure its minimum height.
  diagram.style.flexGrow = '0';
  const minHeight = diagram.offsetHeight;
  diagram.style.flexGrow = '';
  const fillsSpace = diagram.querySelector('[data-fit="fills"]') !== null;
  const diagramHeight = Math.max(
    minHeight,
    fillsSpace ? FULL_DIAGRAM_HEIGHT : 0,
    chartsHeight > 0 ? MIN_DIAGRAM_HEIGHT : 0,
  );
  const sceneHeight = diagramHeight + chartsHeight;
  const withCode = {
    none: sceneHeight,
    beside: Math.max(sceneHeight, CODE_HEIGHT),
    below: sceneHeight + CODE_HEIGHT,
  };
  requestEmbedHeight(window.innerWidth, withCode[codeLayout] + footerHeight + 1);
}

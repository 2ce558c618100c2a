/** *Save a picture*: a preview of the lab's own view, the nodes, the sequence diagram or *Compare*, to save or copy. */
import { Copy, FileDown } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../../ui/button';
import { Dialog } from '../../../ui/dialog';
import { RadioRow } from '../../../ui/radio-row';
import { pngOf, saveBlob, svgUrl } from '../../../ui/save-file';
import { useCompareTab } from '../../state/compare-tab';
import { closeDialogs } from '../../state/dialogs';
import { openViews, setOpenViews } from '../../state/open-views';
import { useLab } from '../../state/run/store';
import { untilDrawn } from '../../state/still-screen';
import { TOPOLOGY } from '../../state/view-choice';
import { useShownViews } from '../../views/use-shown-views';
import { copyImage } from '../share/clipboard';
import styles from '../share/share-dialog.module.css';
import { drawCompare, drawScreen, drawSequence, drawTopology, type Picture } from './exports';

const SEQUENCE = 'space-time';
/** *Compare*, or the open views if they are neither the nodes nor the sequence diagram. They have no SVG. */
const SCREEN = 'screen';
const LABELS: Record<string, string> = {
  [SCREEN]: 'As on screen',
  [TOPOLOGY]: 'Nodes and links',
  [SEQUENCE]: 'Sequence diagram',
};
/** The sequence diagram delays its request for data by less than this. */
const SETTLE_MS = 200;
const MAX_ATTEMPTS = 25;

const viewElement = (id: string) => document.querySelector<HTMLElement>(`main [data-panel="${id}"]`);

const shownViews = () => [...document.querySelectorAll('main [data-panel]')];

const compareTab = (): HTMLElement | null => document.querySelector('main[data-compare]');

/** A picture of half of the runs would look like a result. */
const isComparing = (): boolean => Boolean(compareTab()?.querySelector('[aria-busy="true"]'));

async function draw(view: string): Promise<Picture | null> {
  await untilDrawn(view === SCREEN ? document.querySelector('main') : viewElement(view));
  const tab = compareTab();
  if (view === SCREEN) return tab ? drawCompare(tab) : drawScreen(shownViews());
  return viewElement(view) && (view === SEQUENCE ? drawSequence() : drawTopology());
}

async function drawWhenReady(view: string, isWanted: () => boolean): Promise<Picture | null> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS && isWanted(); attempt++) {
    do await new Promise((done) => setTimeout(done, SETTLE_MS));
    while (isComparing() && isWanted());
    const picture = await draw(view).catch(() => null);
    if (picture) return picture;
  }
  return null;
}

/**
 * A picture is traced from the screen, so a view that is not shown is opened for as long as it is chosen.
 * @returns undefined while it is being drawn, and null if that has failed
 */
function usePicture(view: string): Picture | null | undefined {
  const [drawn, setDrawn] = useState<{ view: string; picture: Picture | null }>();
  const [{ labId, viewsBefore, shownBefore }] = useState(() => {
    const { labId: id } = useLab.getState();
    return { labId: id, viewsBefore: openViews(id), shownBefore: [TOPOLOGY, SEQUENCE].filter(viewElement) };
  });
  useEffect(() => {
    let isWanted = true;
    const isOpened = view !== SCREEN && !shownBefore.includes(view);
    if (isOpened) setOpenViews(labId, [view]);
    void drawWhenReady(view, () => isWanted).then((picture) => {
      if (isWanted) setDrawn({ view, picture });
    });
    return () => {
      isWanted = false;
      if (isOpened) setOpenViews(labId, viewsBefore);
    };
  }, [view, labId, viewsBefore, shownBefore]);
  return drawn?.view === view ? drawn.picture : undefined;
}

export function PictureDialog() {
  const { all, open } = useShownViews();
  const isCompare = useCompareTab((tab) => tab.isOpen);
  const [first] = useState(() =>
    isCompare
      ? SCREEN
      : ([SEQUENCE, TOPOLOGY].find((id) => open.includes(id)) ??
        (shownViews().length > 0 ? SCREEN : TOPOLOGY)),
  );
  const options = [SCREEN, TOPOLOGY, SEQUENCE].filter(
    (id) => id === first || (!isCompare && all.includes(id)),
  );
  const [view, setView] = useState(first);
  const picture = usePicture(view);
  const [status, setStatus] = useState('');
  const missing =
    picture === null
      ? 'This view could not be drawn.'
      : isCompare
        ? 'Drawing as soon as the runs have ended…'
        : 'Drawing…';
  const action = (run: (drawn: Picture) => Promise<string>) => ({
    refusal: picture ? null : missing,
    onClick: () => {
      if (picture)
        run(picture).then(setStatus, () => {
          setStatus('The picture could not be saved.');
        });
    },
  });
  const save = (format: 'png' | 'svg') =>
    action(async (drawn) => {
      const blob = format === 'png' ? await pngOf(drawn) : new Blob([drawn.text], { type: 'image/svg+xml' });
      saveBlob(blob, drawn.fileName(format));
      return `Saved as ${format.toUpperCase()}.`;
    });
  const copy = action(async (drawn) =>
    (await copyImage(pngOf(drawn))) ? 'Copied.' : 'The browser does not allow copying here.',
  );
  return (
    <Dialog title="Save a picture" isWide onClose={closeDialogs}>
      {options.length > 1 && (
        <RadioRow
          title="View"
          options={options}
          chosen={view}
          labelOf={(id) => LABELS[id]}
          onChoose={(id) => {
            setView(id);
            setStatus('');
          }}
        />
      )}
      <div className={styles.preview}>
        {picture ? <img src={svgUrl(picture.text)} alt="Preview" /> : missing}
      </div>
      <div className={styles.buttons}>
        <Button look="primary" {...save('png')}>
          <FileDown size={14} aria-hidden="true" /> Save PNG
        </Button>
        {view !== SCREEN && (
          <Button {...save('svg')}>
            <FileDown size={14} aria-hidden="true" /> Save SVG
          </Button>
        )}
        <Button {...copy}>
          <Copy size={14} aria-hidden="true" /> Copy
        </Button>
        <p role="status">{status}</p>
      </div>
    </Dialog>
  );
}

/** Offers the lab's other guide drafts in the guide editor. */
import { Trash2 } from 'lucide-react';
import { useState } from 'react';
import { Button, IconButton } from '../../../ui/button';
import { notify } from '../../state/run/store';
import { notDeletedMessage } from '../../state/storage/storage';
import { timeOfDay } from '../share/words';
import styles from './dialogs.module.css';
import { deleteOtherDraft, otherDrafts, type StoredGuideDraft } from './draft';

export type OpenDraft = (draft: StoredGuideDraft, otherName?: string) => Promise<void>;

/** Names a draft by its title and time. A number tells apart those that have both in common. */
function labelsOf(drafts: readonly StoredGuideDraft[], nowMs: number): string[] {
  const labels = drafts.map(({ title, savedAtMs }) =>
    ['draft', title && `“${title}”`, savedAtMs && `of ${timeOfDay(savedAtMs, nowMs)}`]
      .filter(Boolean)
      .join(' '),
  );
  return labels.map((label, i) => (labels.indexOf(label) === i ? label : `${label} (${i + 1})`));
}

export function OtherDrafts({ labId, open }: { labId: string; open: OpenDraft }) {
  const [nowMs, setNowMs] = useState(Date.now);
  const others = otherDrafts(labId);
  const labels = labelsOf(
    others.map(({ draft }) => draft),
    nowMs,
  );
  const remove = (name: string, label: string): void => {
    const restore = deleteOtherDraft(name);
    const undo = (): void => {
      restore?.();
      setNowMs(Date.now());
    };
    if (restore) notify(`Deleted your ${label}.`, 'calm', { title: 'Undo', run: undo });
    else notify(notDeletedMessage('this draft'), 'bad');
    setNowMs(Date.now());
  };
  return others.map(({ name, draft }, i) => (
    <div key={name} className={styles.otherDraft}>
      <Button className={styles.multiline} onClick={() => void open(draft, name)}>
        Switch to your {labels[i]}
      </Button>
      <IconButton
        label={`Delete your ${labels[i]}`}
        look="ghost"
        icon={<Trash2 size={14} />}
        onClick={() => {
          remove(name, labels[i] ?? 'draft');
        }}
      />
    </div>
  ));
}

/** The draft in the guide editor. It is stored with the run on screen after each change of either. */
import { useEffect, useMemo, useState } from 'react';
import type { InputLog, RunSpec } from '../../../protocol/messages';
import type { Moment } from '../../../scenario/formats/links/moment';
import { controller } from '../../state/run/controller';
import { runIdentity } from '../../state/run/same-run';
import { openMoment } from '../share/open';
import { momentAt } from '../share/take';
import {
  editDraft,
  isDraftOfRun,
  loadGuideDraft,
  swapDraft,
  watchDrafts,
  type Draft,
  type StoredGuideDraft,
} from './draft';
import type { OpenDraft } from './other-drafts';

const EMPTY_DRAFT: Draft = { title: '', choices: {} };

interface DraftEditor extends Draft {
  moment: Moment | null;
  edit: (change: (now: Draft) => Partial<Draft>) => void;
  /** The lab's stored draft, while the editor is empty. */
  offered: StoredGuideDraft | null;
  openDraft: OpenDraft;
  isOpening: boolean;
}

export function useDraft(labId: string, spec: RunSpec, log: InputLog): DraftEditor {
  const [stored, setStored] = useState(() => loadGuideDraft(labId));
  const [isOpening, setOpening] = useState(false);
  /** Null until the user has typed something, or has opened a draft. */
  const [draft, setDraft] = useState(() =>
    stored && isDraftOfRun(stored.moment, log) ? editDraft(stored) : null,
  );
  const edit = (change: (now: Draft) => Partial<Draft>): void => {
    setDraft((own) => {
      const now = own ?? editDraft(null);
      return { ...now, ...change(now) };
    });
  };
  const [run, setRun] = useState(runIdentity(spec));
  // Another run lacks the bookmarks, and must not replace the one that the draft has stored.
  if (run !== runIdentity(spec)) {
    const now = loadGuideDraft(labId);
    setRun(runIdentity(spec));
    setStored(now);
    setDraft(now && !isOpening && isDraftOfRun(now.moment, log) ? editDraft(now) : null);
  }
  useEffect(
    () =>
      watchDrafts(labId, () => {
        const now = loadGuideDraft(labId);
        setStored(now);
        if (now && isDraftOfRun(now.moment, log)) setDraft((own) => own ?? editDraft(now));
      }),
    [labId, log],
  );
  const moment = useMemo(() => {
    const candidate = controller.resumePoint();
    return candidate && momentAt({ ...candidate, spec: { ...spec, log } }, null);
  }, [spec, log]);
  useEffect(() => {
    if (moment) draft?.save(draft, moment);
  }, [draft, moment]);
  const openDraft: OpenDraft = async (saved, otherName) => {
    setOpening(true);
    const isOpen = await openMoment(saved.moment, 'Your draft').finally(() => {
      setOpening(false);
    });
    if (isOpen && otherName !== undefined) swapDraft(labId, otherName);
    if (isOpen) setDraft(editDraft(saved));
  };
  const { title, choices } = draft ?? EMPTY_DRAFT;
  return { title, choices, moment, edit, offered: draft ? null : stored, openDraft, isOpening };
}

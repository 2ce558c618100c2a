/** React hooks that provide the row of charts for the current run. */
import { useEffect, useMemo, useState } from 'react';
import type { Lab } from '../../../scenario/types';
import { lessonStepNumber, currentLessonStep, useLesson } from '../../state/lesson/store';
import { useShownCards } from '../../state/open-views';
import { useLab } from '../../state/run/store';
import type { RowSetting } from '../model/ask';
import type { Row } from '../model/row';
import { subjectOf } from '../model/subject';
import { feedRow, RowReader, type Script } from './feed';

/** What the charts of the run on screen depend on; null while there is no run. */
export function useRowSetting(charts: RowSetting['charts']): RowSetting | null {
  const [lab, opened, staged] = [
    useLab((state) => state.lab),
    useLab((state) => state.opened),
    useLab(currentLessonStep),
  ];
  const lesson = useLesson((state) => (state.lab === lab ? state.lesson : null));
  const left = useLab((state) => Math.max(0, state.spec ? (lessonStepNumber() ?? 0) - 1 : 0));
  const shown = useShownCards((state) => state.cards);
  const node = useLab(({ selection }) =>
    charts === 'all' && selection?.kind === 'node' ? selection.id : undefined,
  );
  return useMemo(
    () =>
      lab && opened && { lab, opened, subject: subjectOf(lab, lesson, staged, left), shown, charts, node },
    [lab, opened, lesson, staged, left, shown, charts, node],
  );
}

/** The row at the playhead. When a lab restarts, the previous row stays until the new run delivers its first. */
export function useRow(charts: RowSetting['charts'], script?: Script): { row: Row; lab: Lab } | null {
  const setting = useRowSetting(charts);
  const [shown, setShown] = useState<{ row: Row; lab: Lab } | null>(null);
  useEffect(() => {
    if (!setting) return undefined;
    return feedRow(new RowReader(setting, script), (row) => {
      setShown({ row, lab: setting.lab });
    });
  }, [setting, script]);
  return shown?.lab === setting?.lab ? shown : null;
}

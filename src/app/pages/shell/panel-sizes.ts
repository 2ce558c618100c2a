/** Persists the sizes of resizable panels in the browser's storage. */
import { useMemo } from 'react';
import type { Layout } from '../../../ui/panels';
import { fieldsOf, writeText, readText, reportStorageFailure } from '../../state/storage/storage';

/** The stored sizes, if they are valid for these panels. */
function sizesFrom(text: string | null, panels: readonly string[]): Layout | undefined {
  try {
    const fields = fieldsOf(JSON.parse(text ?? 'null'));
    const sizes = panels.map((panel) => Number(fields[panel]));
    const isValid =
      panels.length === Object.keys(fields).length && sizes.every((size) => size >= 0) && sizes.some(Boolean);
    return isValid ? (fields as Layout) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The stored sizes of a set of panels, and a function that stores new ones. The key and the format are those of
 * `react-resizable-panels`, so that sizes stored by earlier versions still load.
 */
export function usePanelSizes(id: string, panelIds: readonly string[]) {
  const panels = panelIds.join(':');
  return useMemo(() => {
    const storageKey = `react-resizable-panels:${id}:${panels}`;
    return {
      defaultLayout: sizesFrom(readText(storageKey), panels.split(':')),
      onLayoutChanged: (layout: Layout): void => {
        reportStorageFailure(writeText(storageKey, JSON.stringify(layout)));
      },
    };
  }, [id, panels]);
}

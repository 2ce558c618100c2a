/** The students' results that a teacher has pasted or dropped on the class page. They stay until they are cleared. */
import { useMemo } from 'react';
import { create } from 'zustand';
import { readText } from '../../patterns/reading/text';
import { clearTyped, loadTyped, saveTyped, useTyped, useTypedText } from './storage/typed';

const PASTED_FORM = 'class-results';
/** It has a field for each file, named by `fieldOf`. */
const FILES_FORM = 'class-files';
/** The stored files have at most this many characters in all, to leave space for the user's other work. */
export const MAX_STORED_CHARS = 2_000_000;

/** Files that are no text, or too large to store. They last as long as the page is open. */
export const useUnstoredFiles = create<{ files: readonly File[] }>(() => ({ files: [] }));

const fieldOf = ({ lastModified, size, name }: File): string => `${lastModified} ${size} ${name}`;

/** @returns whether the file was stored */
async function storeFile(file: File): Promise<boolean> {
  const bytes = file.size <= MAX_STORED_CHARS && (await file.arrayBuffer().catch(() => null));
  const read = bytes ? readText(new Uint8Array(bytes)) : null;
  if (!read?.ok) return false;
  const added = { [fieldOf(file)]: read.value };
  if (Object.values({ ...loadTyped(FILES_FORM), ...added }).join('').length > MAX_STORED_CHARS) return false;
  saveTyped(FILES_FORM, added);
  return true;
}

/** A file that is added again counts once. */
export async function addFiles(added: readonly File[]): Promise<void> {
  for (const file of added) {
    if (await storeFile(file)) continue;
    useUnstoredFiles.setState(({ files }) => ({
      files: [...files.filter((other) => fieldOf(other) !== fieldOf(file)), file],
    }));
  }
}

export function useResultFiles(): File[] {
  const stored = useTyped(FILES_FORM);
  const unstored = useUnstoredFiles(({ files }) => files);
  return useMemo(() => {
    const files = Object.entries(stored).map(
      ([field, text = '']) => new File([text], field.replace(/^\d+ \d+ /, '')),
    );
    return [...files, ...unstored];
  }, [stored, unstored]);
}

export function usePastedResults(): [string, (text: string) => void] {
  return useTypedText(PASTED_FORM, 'results');
}

export function clearResults(): void {
  clearTyped(PASTED_FORM);
  clearTyped(FILES_FORM);
  useUnstoredFiles.setState({ files: [] });
}

/** What the teacher has pasted and dropped. It lasts while the page is open, and is stored nowhere. */
import { create } from 'zustand';

export const useClass = create<{ text: string; files: readonly File[] }>(() => ({ text: '', files: [] }));

export function addFiles(added: readonly File[]): void {
  const isAgain = (file: File): boolean =>
    added.some(
      ({ name, size, lastModified }) =>
        name === file.name && size === file.size && lastModified === file.lastModified,
    );
  useClass.setState(({ files }) => ({ files: [...files.filter((file) => !isAgain(file)), ...added] }));
}

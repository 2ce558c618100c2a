/** The students' results that a teacher has pasted or dropped on the class page. They are kept in memory only. */
import { create } from 'zustand';

export const useClass = create<{ text: string; files: readonly File[] }>(() => ({ text: '', files: [] }));

export function addFiles(added: readonly File[]): void {
  const isAddedAgain = (file: File): boolean =>
    added.some(
      ({ name, size, lastModified }) =>
        name === file.name && size === file.size && lastModified === file.lastModified,
    );
  useClass.setState(({ files }) => ({ files: [...files.filter((file) => !isAddedAgain(file)), ...added] }));
}

export function setPastedResults(text: string): void {
  useClass.setState({ text });
}

export function clearResults(): void {
  useClass.setState({ text: '', files: [] });
}

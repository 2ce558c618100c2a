import { FileDrop } from '../../features/commands/file-drop';

/** Takes the files that are dropped on a page without a lab. */
export function Drop() {
  return <FileDrop says="Drop a scenario, a guide, results, a recording or your saved work" />;
}

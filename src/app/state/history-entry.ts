/** The state of the browser's current history entry. It survives a reload and Back, but not a new visit. */
import { fieldsOf, type Fields } from './storage/storage';

/** Sets some fields, and optionally the address. Other fields stay, because several features share the entry. */
export function updateEntry(fields: Fields, address?: string): void {
  const state = fieldsOf(history.state);
  // Browsers limit how often the entry may be replaced.
  if (address === undefined && Object.keys(fields).every((name) => state[name] === fields[name])) return;
  history.replaceState({ ...state, ...fields }, '', address);
}

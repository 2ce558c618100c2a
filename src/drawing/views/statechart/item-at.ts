/** Indexed access for lists whose length the layout knows. */

/** A negative index counts from the end. @throws RangeError when there is no such item */
export function itemAt<T>(list: readonly T[], index: number): T {
  const item = list[index < 0 ? list.length + index : index];
  if (item === undefined) throw new RangeError(`A list of ${list.length} has no item ${index}.`);
  return item;
}

import { useImperativeHandle, type Ref } from 'react';

/**
 * Hands Radix an element that is already on the page as its trigger. Wrapping the element when Radix has been loaded
 * would mount it anew, and it would lose its focus and a click that is under way.
 */
export function ExistingTrigger({ element, ref }: { element: HTMLElement; ref?: Ref<HTMLElement> }): null {
  useImperativeHandle(ref, () => element, [element]);
  return null;
}

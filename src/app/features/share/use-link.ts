/** A hook that turns an asynchronously encoded path into a full link. */
import { useEffect, useState } from 'react';
import { linkTo } from '../guide/link';

/** Null until the link for this path is ready. */
export function useLink(path: Promise<string> | null): string | null {
  const [resolved, setResolved] = useState<{ path: Promise<string>; link: string }>();
  useEffect(() => {
    let isNewest = true;
    void path?.then((text) => {
      if (isNewest) setResolved({ path, link: linkTo(text) });
    });
    return () => {
      isNewest = false;
    };
  }, [path]);
  return resolved?.path === path ? resolved.link : null;
}

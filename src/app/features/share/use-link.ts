import { useEffect, useState } from 'react';
import { linkTo } from '../guide/link';

/** The link to a path that is being packed; null until it is ready. */
export function useLink(path: Promise<string> | null): string | null {
  const [made, setMade] = useState<{ path: Promise<string>; link: string }>();
  useEffect(() => {
    let isNewest = true;
    void path?.then((text) => {
      if (isNewest) setMade({ path, link: linkTo(text) });
    });
    return () => {
      isNewest = false;
    };
  }, [path]);
  return made?.path === path ? made.link : null;
}

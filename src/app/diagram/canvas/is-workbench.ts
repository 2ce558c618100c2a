import { createContext } from 'react';

/** True on the page of a lab, which has controls and a footer; false in slides, films, embeds and the gallery. */
export const IsWorkbench = createContext(false);

import { createContext } from 'react';

/** Whether groups show + and −. They do on the page of a lab, and not in films, embeds or the gallery. */
export const CanScale = createContext(false);

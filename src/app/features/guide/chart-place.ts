/** Tells a guide's card where its chart is shown. */
import { createContext } from 'react';

/** The page has a column of charts, which shows the slide's chart in place of the card. */
export const HasChartColumn = createContext(false);

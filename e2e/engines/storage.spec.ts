import { STORAGE_JOURNEYS } from './storage';
import { test } from './tab';

for (const [title, journey] of Object.entries(STORAGE_JOURNEYS)) test(title, ({ tab }) => journey(tab));

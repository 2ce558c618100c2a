/** The most characters of a title, and of the note of a bookmark. Writers cut longer texts, and readers refuse them. */
export const TITLE_LENGTH = 120;
export const NOTE_LENGTH = 200;

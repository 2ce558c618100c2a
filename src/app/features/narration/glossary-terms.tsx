/** Explains the terms of the field on hover, with the definitions of `docs/glossary.md`. */
import type { ReactNode } from 'react';
import glossary from '../../../../docs/glossary.md?story';
import { termFinder } from '../../../scenario/lab/glossary';
import { wordsOf } from '../../../scenario/lab/story';
import styles from './narration-bar.module.css';

const findTerms = termFinder(glossary);

export function GlossaryTerms({ text }: { text: string }): ReactNode {
  return findTerms(text, false).map((piece, index) => {
    if (typeof piece === 'string') return piece;
    const { names, meaning } = piece.entry;
    return (
      <span key={index} className={styles.term} title={`${names.join(', ')}: ${wordsOf(meaning)}`}>
        {piece.words}
      </span>
    );
  });
}

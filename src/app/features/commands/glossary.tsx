/** The dialog that explains the terms of the field, from `docs/glossary.md`. */
import { useState, type ReactNode } from 'react';
import glossary from '../../../../docs/glossary.md?story';
import { entriesOf } from '../../../scenario/lab/glossary';
import { wordsOf } from '../../../scenario/lab/story';
import { Dialog } from '../../../ui/dialog';
import { closeDialogs } from '../../state/dialogs';
import panelStyles from '../panels/panels.module.css';
import styles from './help.module.css';

const TERMS = entriesOf(glossary)
  .map(({ names, meaning }) => ({ name: names.join(', '), meaning: wordsOf(meaning) }))
  .sort((a, b) => a.name.localeCompare(b.name, 'en'));

export function Glossary(): ReactNode {
  const [search, setSearch] = useState('');
  const matches = TERMS.filter(({ name, meaning }) =>
    `${name} ${meaning}`.toLowerCase().includes(search.trim().toLowerCase()),
  );
  return (
    <Dialog title="Glossary" onClose={closeDialogs} isGrowing>
      <input
        type="search"
        className={panelStyles.search}
        data-autofocus
        placeholder="Search terms"
        aria-label="Search terms"
        value={search}
        onChange={(event) => {
          setSearch(event.target.value);
        }}
      />
      <dl className={styles.terms}>
        {matches.map(({ name, meaning }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      {matches.length === 0 && <p className={panelStyles.empty}>No term matches “{search}”.</p>}
    </Dialog>
  );
}

/** The whole source files of the lab's algorithms. The simulation runs this same code. */
import { Check, ChevronLeft, Copy, WrapText } from 'lucide-react';
import { useState } from 'react';
import { lineText } from '../../../run/shared/listing';
import type { CodeFile } from '../../../scenario/lab/story';
import { IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { Tokens } from '../../../ui/tokens';
import { LoadError } from '../../state/loading/load-error';
import { useLab } from '../../state/run/store';
import panels from '../panels/panels.module.css';
import { useLoaded } from '../panels/use-loaded';
import { useCopy } from '../share/use-copy';
import styles from './all-files.module.css';
import colours from './colours.module.css';
import { loadFiles } from './sources';

/** @param onBack returns to the shown functions */
export function AllFiles({ firstFile, onBack }: { firstFile: string; onBack: () => void }) {
  const labId = useLab((state) => state.labId);
  const code = useLoaded(labId, loadFiles);
  const [selectedFile, setSelectedFile] = useState(firstFile);
  const files = code.state === 'loading' || code.state === 'failed' ? [] : code.value;
  const current = files.find(({ file }) => file === selectedFile) ?? files.at(0);
  return (
    <div className={styles.code}>
      <div className={styles.head}>
        <IconButton
          label="Back to the running code"
          look="ghost"
          icon={<ChevronLeft size={18} />}
          onClick={onBack}
        />
        {current && (
          <select
            aria-label="Source file"
            className={styles.select}
            value={current.file}
            onChange={(event) => {
              setSelectedFile(event.target.value);
            }}
          >
            {files.map(({ title, file }) => (
              <option key={file} value={file}>
                {title}
              </option>
            ))}
          </select>
        )}
      </div>
      {code.state === 'loading' && <p className={panels.loading}>Loading…</p>}
      {code.state === 'failed' && <LoadError what="The source" error={code.error} again={code.again} />}
      {current && <Source key={current.file} {...current} />}
    </div>
  );
}

function Source({ file, lines }: CodeFile) {
  const [wrapped, setWrapped] = useState(false);
  const { copy, copied, manualCopy } = useCopy();
  return (
    <>
      <div className={styles.bar}>
        <span className={styles.path}>src/{file}</span>
        <IconButton
          label={wrapped ? 'Do not wrap long lines' : 'Wrap long lines'}
          look="ghost"
          size="small"
          aria-pressed={wrapped}
          icon={<WrapText size={14} />}
          onClick={() => {
            setWrapped(!wrapped);
          }}
        />
        <IconButton
          label={copied === null ? 'Copy the file' : 'Copied'}
          look="ghost"
          size="small"
          icon={copied === null ? <Copy size={14} /> : <Check size={14} />}
          onClick={() => {
            copy(lines.map(lineText).join('\n'));
          }}
        />
      </div>
      {manualCopy && <div className={styles.bar}>{manualCopy}</div>}
      <div className={styles.scroll} role="region" aria-label={`Source of ${file}`} tabIndex={0}>
        <pre className={classes(colours.colours, styles.source, wrapped && styles.wrapped)}>
          {lines.map((tokens, index) => (
            <code key={index}>
              <Tokens line={tokens} />
              {'\n'}
            </code>
          ))}
        </pre>
      </div>
    </>
  );
}

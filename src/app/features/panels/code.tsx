/** The Code panel: shows the source files of the lab's algorithms. The simulation runs this same code. */
import { Check, Copy, WrapText } from 'lucide-react';
import { useId, useState } from 'react';
import type { CodeFile, CodeLine } from '../../../scenario/story';
import { IconButton } from '../../../ui/button';
import { classes } from '../../../ui/classes';
import { LoadError } from '../../state/loading/load-error';
import { NONE, useLab } from '../../state/run/store';
import { useCopy } from '../share/use-copy';
import styles from './code.module.css';
import panels from './panels.module.css';
import { useLoaded } from './use-loaded';

const sources = import.meta.glob<readonly CodeFile[]>('../../../labs/*/lab.ts', {
  query: '?code',
  import: 'default',
});

async function loadCode(labId: string): Promise<readonly CodeFile[]> {
  return (await sources[`../../../labs/${labId}/lab.ts`]?.()) ?? NONE;
}

export function Code() {
  const labId = useLab((state) => state.labId);
  const code = useLoaded(labId, loadCode);
  const [selectedFile, setSelectedFile] = useState('');
  const id = useId();
  if (code.state === 'loading') return <p className={panels.loading}>Loading…</p>;
  if (code.state === 'failed') {
    return <LoadError what="The source" error={code.error} again={code.again} />;
  }
  const files = code.value;
  const current = files.find(({ file }) => file === selectedFile) ?? files[0];
  if (!current) return <p className={panels.loading}>This lab names no source files.</p>;
  return (
    <div className={styles.code}>
      <div className={styles.head}>
        <label htmlFor={id} className="visually-hidden">
          Source file
        </label>
        <select
          id={id}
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
      </div>
      <Source key={current.file} {...current} />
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
        <pre className={classes(styles.source, wrapped && styles.wrapped)}>
          {lines.map((tokens, index) => (
            <code key={index}>
              {tokens.map((token, at) =>
                typeof token === 'string' ? (
                  token
                ) : (
                  <span key={at} style={{ color: `var(--code-${token[1]})` }}>
                    {token[0]}
                  </span>
                ),
              )}
              {'\n'}
            </code>
          ))}
        </pre>
      </div>
    </>
  );
}

function lineText(line: CodeLine): string {
  return line.map((token) => (typeof token === 'string' ? token : token[0])).join('');
}

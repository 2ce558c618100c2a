/**
 * A view of what output encoding and a real HTML sanitiser leave of a user's comment. The results are shown as text,
 * never as HTML. DOMPurify parses in a separate document, which runs and loads nothing.
 */
import purify from 'dompurify';
import { useState } from 'react';
import { encodeHtml, SCRIPTS } from '../../../patterns/web-defences/index';
import { Bench, ResultPanel } from '../bench/bench';

const SAMPLES = [
  ...SCRIPTS.map(({ text }) => text),
  '<a href="javascript:alert(1)">Hi</a>',
  'I <3 <b>lamps</b>',
];

export function View() {
  const [text, setText] = useState(SCRIPTS[1]?.text ?? '');
  const sanitised = purify.sanitize(text);
  return (
    <Bench
      label="Sanitiser"
      inputLabel="Somebody posts the comment"
      samples={SAMPLES}
      text={text}
      onText={setText}
    >
      <ResultPanel title="Encoded">
        <code>{encodeHtml(text)}</code>
        <p>The reader sees the comment as it was typed. Nothing in it is HTML any more.</p>
      </ResultPanel>
      <ResultPanel title="Sanitised by DOMPurify">
        <code>{sanitised}</code>
        <p>
          {sanitised === ''
            ? 'Nothing is left.'
            : 'Harmless HTML stays, such as bold text. Everything that could run a script is removed.'}
        </p>
      </ResultPanel>
    </Bench>
  );
}

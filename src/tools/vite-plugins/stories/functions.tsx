/** The functions that a lab shows in its Code panel, as a section of its story. */
import { lineText } from '../../../run/shared/listing';
import type { ShownFunction } from '../../../scenario/lab/shown-code';
import type { CodeLine } from '../../../scenario/lab/story';
import { Tokens } from '../../../ui/tokens';
import { Section } from './parts';

export const THE_CODE = 'The code';

interface FunctionsProps {
  functions: readonly ShownFunction[];
  /** The address of the lab with its Code panel open. */
  href: string;
}

/** The first function is open, and the others unfold. */
export function Functions({ functions, href }: FunctionsProps) {
  return (
    <Section title={THE_CODE}>
      <p>
        The simulator runs {functions.length === 1 ? 'this function' : 'these functions'}. The playground
        highlights the lines that each event runs, with their values.
      </p>
      <div className="functions colours">
        {functions.map(({ key, name, summary, file, firstLine, lines }, index) => (
          <details key={key} open={index === 0}>
            <summary>
              <b>{name}</b> {summary}
            </summary>
            <pre>
              {lines.map((line, at) => (
                <Line key={at} line={line} />
              ))}
            </pre>
            <p>{`src/${file}, line ${firstLine}`}</p>
          </details>
        ))}
      </div>
      <a className="button" href={href}>
        Open the lab with its code
      </a>
    </Section>
  );
}

/** On a phone a long line wraps below its own indentation. The pages' security policy allows no `style` attribute. */
function Line({ line }: { line: CodeLine }) {
  const depth = Math.floor(lineText(line).search(/\S|$/) / 2);
  return (
    <code data-depth={depth}>
      <Tokens line={line} />
      {'\n'}
    </code>
  );
}

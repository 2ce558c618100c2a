import type { Votes, VotesPicture } from '../../../nodes/voting/shown';
import { formatNumber } from '../../../ui/format';
import { usePictures } from '../cluster/use-pictures';
import { Aside, Empty, Loading } from '../frame';
import { NodeName } from '../rows/node-name';
import styles from './tally.module.css';

const STAGES = ['accepted', 'counted', 'shown'] as const;

/** Three nested bars for each option: how far its votes have come. Under them, the tally and the backlog of each partition. */
export function View() {
  const glances = usePictures<Votes>('tally', null);
  if (!glances) return <Loading />;
  const picture = glances.find((glance) => glance.picture)?.picture;
  if (!picture) return <Empty label="Tally">No node of this lab takes votes.</Empty>;
  const { status, options, isOpen, partitions, setBack, countedTwice, leftOut } = picture;
  const repeats = options.reduce((sum, option) => sum + option.repeats, 0);
  return (
    <Aside label="Tally" title="Votes for each option">
      <Options options={options} />
      <p>
        The poll is {isOpen ? 'open' : 'closed'}. The display says:{' '}
        <b className={styles.says} data-tone={status.tone}>
          {status.text}
        </b>
      </p>
      <Partitions partitions={partitions} />
      {setBack.length > 0 && (
        <p className={styles.says} data-tone="warn">
          More is shown than counted: {setBack.join(', ')} lost counts, and must read those votes again.
        </p>
      )}
      {countedTwice > 0 && (
        <p className={styles.says} data-tone="bad">
          Votes counted twice: {formatNumber(countedTwice)}.
        </p>
      )}
      {leftOut > 0 && (
        <p className={styles.says} data-tone="bad">
          Votes that reached their tally too late: {formatNumber(leftOut)}.
        </p>
      )}
      {repeats > 0 && (
        <p>
          Some voters voted again. Each voter counts once, so extra votes are ignored: {formatNumber(repeats)}
          .
        </p>
      )}
    </Aside>
  );
}

function Partitions({ partitions }: Pick<VotesPicture, 'partitions'>) {
  return (
    <table className={styles.partitions}>
      <caption>Each part of the log has one tally</caption>
      <tbody>
        {partitions.map(({ tally, text, tone }, partition) => (
          <tr key={partition}>
            <th scope="row">p{partition}</th>
            <td>{tally === '' ? 'no tally' : <NodeName id={tally} />}</td>
            <td className={styles.says} data-tone={tone}>
              {text}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Options({ options }: Pick<VotesPicture, 'options'>) {
  const most = Math.max(1, ...options.flatMap((option) => STAGES.map((stage) => option[stage])));
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <td colSpan={2} />
          {STAGES.map((stage) => (
            <th key={stage} scope="col">
              <i data-stage={stage} />
              {stage}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {options.map((option) => (
          <tr key={option.name}>
            <th scope="row">{option.name}</th>
            <td className={styles.bars}>
              {STAGES.map((stage) => (
                <i
                  key={stage}
                  data-stage={stage}
                  style={{ width: `${(100 * Math.max(0, option[stage])) / most}%` }}
                />
              ))}
            </td>
            {STAGES.map((stage) => (
              <td key={stage}>{formatNumber(option[stage])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

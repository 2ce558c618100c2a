/** The content of an expanded card as text for screen readers. */
import { memo, useEffect, useState, type ReactNode } from 'react';
import { describeDetail } from '../../../drawing/widgets/card';

/** A screen reader drops announcements when a page changes hundreds of texts a second. */
const PLAYING_REFRESH_MS = 4000;

interface DescriptionProps {
  card: Parameters<typeof describeDetail>[0];
  isPlaying: boolean;
  /** While the run plays, the text follows the card at once only when this changes. */
  condition: string;
}

const Text = memo(
  function Text({ card }: DescriptionProps): ReactNode {
    return (
      <div className="visually-hidden">
        {describeDetail(card).map(([sentence, ...entries], i) => (
          <div key={i}>
            <p>{sentence}</p>
            {entries.length > 0 && (
              <ul>
                {entries.map((entry, k) => (
                  <li key={k}>{entry}</li>
                ))}
              </ul>
            )}
          </div>
        ))}
      </div>
    );
  },
  (shown, next) => next.isPlaying && shown.condition === next.condition,
);

export function Description({ card, isPlaying, condition }: DescriptionProps): ReactNode {
  const [refreshes, setRefreshes] = useState(0);
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setInterval(() => {
      setRefreshes((count) => count + 1);
    }, PLAYING_REFRESH_MS);
    return () => {
      clearInterval(timer);
    };
  }, [isPlaying]);
  const hasDetail = card.summary.id in card.details.cards;
  return <Text card={card} isPlaying={isPlaying} condition={`${condition} ${hasDetail} ${refreshes}`} />;
}

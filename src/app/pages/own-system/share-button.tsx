/** The builder's *Share* button. It copies a link to the system and opens the share dialog. */
import { Share2 } from 'lucide-react';
import { useState } from 'react';
import type { Scenario } from '../../../scenario/system/types';
import { Button } from '../../../ui/button';
import { linkIfItFits, withLinkCopied, type LinkResult } from '../../features/share/actions';
import { systemLink } from '../../features/share/system-link';
import styles from './own.module.css';
import { ShareSystem } from './share-system';

export function ShareButton({ scenario }: { scenario: Scenario }) {
  const [shared, setShared] = useState<LinkResult | null>(null);
  return (
    <>
      <Button
        look="ghost"
        aria-label="Share"
        refusal={scenario.nodes.length === 0 ? 'Add a component first.' : null}
        onClick={() =>
          void withLinkCopied(systemLink(scenario, location.href).then(linkIfItFits)).then(setShared)
        }
      >
        <Share2 size={16} aria-hidden="true" /> <span className={styles.wide}>Share</span>
      </Button>
      {shared && (
        <ShareSystem
          {...shared}
          scenario={scenario}
          onClose={() => {
            setShared(null);
          }}
        />
      )}
    </>
  );
}

import { Play, Share2 } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { Link } from 'wouter';
import { Button } from '../../ui/button';
import { linkIfItFits, type Linked } from '../share/actions';
import { BrandMark } from '../shell/brand-mark';
import { Notices } from '../shell/notices';
import bar from '../shell/top-bar.module.css';
import { systemLink } from './link';
import styles from './own.module.css';
import { ShareSystem } from './share-system';
import { runSystem, useOwn } from './store';
import { TitleMenu } from './title-menu';

/** The bar at the top of the builder. @param children the builder's own buttons */
export function EditBar({ children, onRun = runSystem }: { children?: ReactNode; onRun?: () => void }) {
  const scenario = useOwn(({ system }) => system.scenario);
  const [shared, setShared] = useState<Linked | null>(null);
  const refusal = scenario.nodes.length === 0 ? 'Add a part first.' : null;
  return (
    <header className={bar.bar}>
      <Link href="/" className={bar.brand} aria-label="Faultline: all labs">
        <BrandMark />
      </Link>
      <h1 className={bar.name}>
        <TitleMenu />
      </h1>
      <Notices />
      {children}
      <Button
        look="ghost"
        aria-label="Share"
        refusal={refusal}
        onClick={() => void systemLink(scenario, location.href).then(linkIfItFits).then(setShared)}
      >
        <Share2 size={16} aria-hidden="true" /> <span className={styles.wide}>Share</span>
      </Button>
      <span className={styles.main}>
        <Button
          refusal={refusal}
          onClick={() => {
            onRun();
          }}
        >
          <Play size={16} aria-hidden="true" /> Run
        </Button>
      </span>
      {shared && (
        <ShareSystem
          {...shared}
          scenario={scenario}
          onClose={() => {
            setShared(null);
          }}
        />
      )}
    </header>
  );
}

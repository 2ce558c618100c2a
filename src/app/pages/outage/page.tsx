/** The page of an outage: a lab that opens with its guide. */
import { useLocation } from 'wouter';
import { outages } from '../../../labs/outages/index';
import { OUTAGE_LAB } from '../../../scenario/system/types';
// Imported as a string, because all CSS modules are bundled into one file that every lab loads.
import css from '../../features/outage/outage.css?inline';
import { OutageBanner } from '../../features/outage/banner';
import { Gallery } from '../gallery/gallery';
import { LabPage } from '../running';

export function OutagePage() {
  const [path] = useLocation();
  const id = path.split('/')[2] ?? '';
  const outage = outages.find((one) => one.id === id);
  if (outage)
    return (
      <>
        <style>{css}</style>
        <LabPage
          key={id}
          labId={OUTAGE_LAB + id}
          title={outage.title}
          line={<OutageBanner outage={outage} />}
        />
      </>
    );
  return (
    <Gallery
      notice={id ? `There is no outage called “${id.slice(0, 60)}”. Pick one from the map.` : undefined}
    />
  );
}

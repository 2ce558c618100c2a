/** The slot for the panel of a *Why?* replay, which replays one request with captions. The panel is loaded lazily. */
import { useEffect } from 'react';
import { lazyComponent } from '../../state/loading/lazy-component';
import { allowReplay, useWhy } from '../../state/why/store';

const Panel = lazyComponent('The replay', async () => (await import('./replay/panel')).Panel, {
  waiting: null,
});

/** During a replay, its panel takes the place of the other children of its parent. */
export function ReplaySlot() {
  const replay = useWhy((state) => state.replay);
  useEffect(() => {
    allowReplay(true);
    return () => {
      allowReplay(false);
    };
  }, []);
  return replay && <Panel replay={replay} />;
}

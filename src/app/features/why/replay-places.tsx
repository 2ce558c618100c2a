/** The panel of a replay. Its code is loaded with the first replay. */
import { useEffect } from 'react';
import { part } from '../../state/loading/part';
import { controller } from '../../state/run/controller';
import { useWhy } from '../../state/why/store';

const Panel = part('The replay', async () => (await import('./replay/panel')).Panel, { waiting: null });

/** During a replay, its panel takes the place of the other children of its parent. */
export function ReplayPlace() {
  const replay = useWhy((state) => state.replay);
  useEffect(() => {
    useWhy.setState({ canReplay: true });
    return () => {
      useWhy.setState({ canReplay: false });
      void controller.comeBack?.();
    };
  }, []);
  return replay && <Panel replay={replay} />;
}

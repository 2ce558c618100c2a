/** *Send a request* on the clients' cards. Its code is loaded after the run has opened. */
import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useFaultTool } from '../../state/actions/fault-tool';
import { requestClients } from '../../state/actions/request-clients';
import { lazyComponent } from '../../state/loading/lazy-component';
import { useLab } from '../../state/run/store';
import { useWhy } from '../../state/why/store';

// Without this code the menu of a client still sends, and an error would only cover the diagram.
const Buttons = lazyComponent('The button', async () => (await import('./buttons')).Buttons, {
  waiting: null,
  frame: () => null,
});

/** Its parent must be the positioned element that holds the views. */
export function RequestButtons(): ReactNode {
  const clients = useLab(useShallow((state) => requestClients(state)));
  const labId = useLab((state) => state.labId);
  const canFollow = useWhy(({ canReplay }) => canReplay);
  const isAiming = useFaultTool(({ armed }) => armed !== null);
  return canFollow && clients.length > 0 && <Buttons key={labId} clients={clients} isHidden={isAiming} />;
}

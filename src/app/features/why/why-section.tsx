/** Shows the causal chain that *Why?* has highlighted, or nothing if there is none. */
import { lazyComponent } from '../../state/loading/lazy-component';
import { useWhy } from '../../state/why/store';

const WhyChain = lazyComponent('The causal chain', async () => (await import('./why-chain')).WhyChain);

export function WhySection() {
  const chain = useWhy((state) => state.chain);
  return chain && <WhyChain chain={chain} />;
}

import { part } from '../../state/loading/part';
import { useWhy } from '../../state/why/store';

const WhyChain = part('The chain of causes', async () => (await import('./why-chain')).WhyChain);

/** The highlighted chain of causes; nothing without one. */
export function WhySection() {
  const chain = useWhy((state) => state.chain);
  return chain && <WhyChain chain={chain} />;
}

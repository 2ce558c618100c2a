import { useContext } from 'react';
import { TipContext, type TipProps } from './tip-context';

/** A line of help that shows on hover and focus. Outside a `TipProvider` the browser shows it, on hover only. */
export function Tip(tip: TipProps) {
  const draw = useContext(TipContext);
  return draw ? draw(tip) : <span title={tip.text}>{tip.children}</span>;
}

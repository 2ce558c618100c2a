/** Notices when the user changes the variant in a guide or on a slide, so that the diagram follows. */
import { useGuide } from '../../state/guide';
import { currentVariant, variantDiagram } from '../../state/lesson/variant';
import { useLab } from '../../state/run/store';

/** Call it after the player has subscribed, which decides whether a change leaves the guide. */
export function watchVariant(): void {
  useLab.subscribe((state, before) => {
    const { phase, openedSlide, hasChangedVariant } = useGuide.getState();
    if (hasChangedVariant || (phase !== 'astray' && !openedSlide)) return;
    if (currentVariant(state) !== currentVariant(before) || variantDiagram(state) !== variantDiagram(before))
      useGuide.setState({ hasChangedVariant: true });
  });
  useGuide.subscribe(({ guide, phase, hasChangedVariant }) => {
    if (hasChangedVariant && guide && phase !== 'astray') useGuide.setState({ hasChangedVariant: false });
  });
}

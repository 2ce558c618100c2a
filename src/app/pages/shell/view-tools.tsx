/** The buttons of features in the toolbar below the diagram. */
import { CompareButton } from '../../features/compare/compare-menu';
import { ExportMenu } from '../../features/export/export-menu';

export function ViewTools() {
  return (
    <>
      <CompareButton />
      <ExportMenu />
    </>
  );
}

import ts from 'typescript';
import { expect, it } from 'vitest';
import { sources } from './testing/sources';

/** Files with a region that starts empty, or whose first text is just a part of the page or dialog around it. */
const FIRST_TEXT_IS_NO_NEWS = [
  'app/features/code/listing.tsx',
  'app/features/code/live-code.tsx',
  'app/features/code/machine/copy-machine.tsx',
  'app/features/compare/matrix-slide.tsx',
  'app/features/export/picture-dialog.tsx',
  'app/features/film/film-dialog.tsx',
  'app/features/guide/copy-button.tsx',
  'app/features/guide/goal-knobs.tsx',
  'app/features/guide/goal.tsx',
  'app/features/guide/maker.tsx',
  'app/features/outage/story.tsx',
  'app/features/progress/progress-bar.tsx',
  'app/features/resilience/export-report.tsx',
  'app/features/resilience/fix-rows.tsx',
  'app/features/resilience/guess-rows.tsx',
  'app/features/resilience/rare-failures.tsx',
  'app/features/share/copy-field.tsx',
  'app/features/talk/talk-editor.tsx',
  'app/pages/builder/status-line.tsx',
  'app/pages/challenges/panel.tsx',
  'app/pages/class/page.tsx',
  'app/pages/shell/live-region.tsx',
  'app/views/race/stepper.tsx',
  'app/views/space-time/diagram.tsx',
];

/** An alert is left out, because screen readers do speak one that is inserted. */
function isPoliteRegion({ tagName, attributes }: ts.JsxOpeningLikeElement): boolean {
  const all = attributes.properties.map((attribute) => attribute.getText());
  if (all.includes('aria-live="off"')) return false;
  return (
    tagName.getText() === 'output' || all.some((one) => /^aria-live=|^role=.*\b(status|log)\b/s.test(one))
  );
}

function regionsIn(node: ts.Node): ts.JsxOpeningLikeElement[] {
  const found = ts.isJsxOpeningLikeElement(node) && isPoliteRegion(node) ? [node] : [];
  node.forEachChild((child) => {
    found.push(...regionsIn(child));
  });
  return found;
}

it('a live region that appears together with its text has `ref={announceOnMount}`', () => {
  const silent = sources
    .filter(({ path }) => /^(app|ui)\/.*\.tsx$/.test(path))
    .flatMap(({ path, tree }) =>
      regionsIn(tree)
        .filter(({ attributes }) => !attributes.getText().includes('announceOnMount'))
        .map(() => path),
    );
  // The challenge panel has two such regions.
  expect(silent.sort()).toEqual([...FIRST_TEXT_IS_NO_NEWS, 'app/pages/challenges/panel.tsx'].sort());
});

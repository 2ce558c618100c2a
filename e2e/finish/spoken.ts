/** What a screen reader is told of the diagram is true and complete. */
import type { Page } from '@playwright/test';

export function spokenFlaws(page: Page): Promise<string[]> {
  return page.getByRole('main').evaluate((main) => {
    const parts = [...main.querySelectorAll('.react-flow__node, .react-flow__edge')];
    const kinds = parts.map((one) => (one.matches('.react-flow__node') ? 'node' : 'link')).join(' ');
    const names = [...main.querySelectorAll('[aria-label]')].map(({ ariaLabel }) => ariaLabel ?? '');
    const region = main.querySelector('section:has(.react-flow)')?.ariaLabel ?? 'Diagram';
    return [
      ...(/press delete|It holds these/i.exec(main.textContent) ?? []).map((text) => `says "${text}"`),
      ...names.filter((name) => /^(\S+) \1$/i.test(name)).map((name) => `"${name}" repeats itself`),
      ...(main.querySelector('.react-flow:not([role=group])') ? ['the diagram is no group'] : []),
      ...(kinds.includes('link node') ? ['a link comes before a node'] : []),
      ...(region === 'Diagram' ? [] : [`the tab Diagram shows the region "${region}"`]),
    ];
  });
}

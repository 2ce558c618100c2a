/** Rules 3 and 4: charts share one header and one height, and their axes hold only ticks. */
import type { Page } from '@playwright/test';

export function chartFlaws(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const charts = [...document.querySelectorAll<HTMLElement>('[aria-label="Charts"] [data-chart]')];
    const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
    const textBoxOf = (element: Element): DOMRect => {
      const range = document.createRange();
      range.selectNodeContents(element);
      return range.getBoundingClientRect();
    };
    const overlap = (a: DOMRect, b: DOMRect): boolean =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
    const flawsOf = (chart: HTMLElement, index: number): string[] => {
      const all = (selector: string): Element[] => [...chart.querySelectorAll(selector)];
      const [title, subtitle, number] = ['h2', 'h2 + span', '[data-numbers] b'].map((one) => all(one)[0]);
      const name = title.textContent.toLowerCase();
      const isCut = (one: Element): boolean =>
        textBoxOf(one).right > Math.min(boxOf(one).right, boxOf(chart).right) + 1;
      const plotParts = all('[role="slider"] :is(svg > rect, text)');
      const size = parseFloat(getComputedStyle(number).fontSize);
      const checks = {
        'has no plot': plotParts.length === 0,
        'has another height': Math.abs(boxOf(chart).height - boxOf(charts[0]).height) > 1,
        'has its number outside the title row':
          boxOf(number).left < textBoxOf(title).right || boxOf(number).top >= boxOf(title).bottom,
        'has its subtitle outside the second row': boxOf(subtitle).top < boxOf(title).bottom - 1,
        [`has a number of ${size} px`]: size !== (index === 0 ? 28 : 20),
        'repeats its title': all('[data-numbers] b + span').some(({ textContent }) =>
          textContent.toLowerCase().includes(name),
        ),
        'is truncated': [title, subtitle, ...all('[data-numbers] p')].some(isCut),
        'has a button on its plot or an axis': all('button').some((button) =>
          plotParts.some((part) => overlap(boxOf(button), boxOf(part))),
        ),
      };
      return Object.entries(checks).flatMap(([flaw, isFound]) =>
        isFound ? `The chart “${name}” ${flaw}` : [],
      );
    };
    return charts.length === 0 ? ['There are no charts'] : charts.flatMap(flawsOf);
  });
}

/** The variants of a released revision of a lab, which are stored with its scenario. */
import type { Scenario, ScenarioNode } from '../system/types';
import { hasNodesOf } from './fitted';
import type { Lesson } from './lesson';
import type { Lab } from './types';
import type { SettingDiagram, Variant, Variants } from './variants';

/** The fields of a variant that depend on the scenario. Those of *Compare* are not stored: it runs the lab of today. */
export const RELEASED_FIELDS = [
  ...['id', 'title', 'summary', 'knobs', 'when', 'restarts'],
  ...['diagram', 'stepping', 'unused', 'roles', 'fault', 'metric', 'figure'],
] as const;

export interface ReleasedVariants
  extends
    Pick<Lesson, 'opening' | 'picture' | 'diagrams'>,
    Pick<Variants, 'title' | 'otherTitle' | 'fault' | 'figure'> {
  list: readonly Pick<Variant, (typeof RELEASED_FIELDS)[number]>[];
}

/** What decides how each variant runs, how it is recognised, and which cards it shows. */
function setupOf({ opening, picture, diagrams, list }: Omit<ReleasedVariants, 'title'>): string {
  return JSON.stringify([
    opening,
    picture?.opening?.cards,
    diagrams?.map(({ when, diagram }) => [when, diagram.cards]),
    list.map(({ id, knobs, when, restarts, diagram }) => [id, knobs, when, restarts, diagram?.cards]),
  ]);
}

/** `omissionsOf` finds the variant of a setting by the identity of their diagram, which JSON does not keep. */
function withSharedDiagram(setting: SettingDiagram, list: readonly Variant[]): SettingDiagram {
  const variant = list.find(({ diagram }) => JSON.stringify(diagram) === JSON.stringify(setting.diagram));
  return { ...setting, diagram: variant?.diagram ?? setting.diagram };
}

/**
 * The lesson with the variants of a released revision; null if that had none. Its steps are those of today: see
 * `keepsLessonSteps`. While nodes and variants are set up as they were, the texts and diagrams of today apply.
 */
export function releasedLessonOf(
  today: Lab,
  lesson: Lesson | null,
  { scenario, variants }: { scenario: Scenario; variants?: ReleasedVariants },
): Lesson | null {
  if (!lesson?.variants) return hasNodesOf(today.scenario, scenario) ? lesson : null;
  if (!variants) return null;
  const current = lesson.variants.list;
  if (hasNodesOf(today.scenario, scenario) && setupOf({ ...lesson, list: current }) === setupOf(variants))
    return lesson;
  const { opening, picture, diagrams, title, otherTitle, fault, figure } = variants;
  // The Code panel shows the source of today.
  const list = variants.list.map((one) => ({ ...one, code: current.find(({ id }) => id === one.id)?.code }));
  return {
    ...lesson,
    opening,
    picture,
    diagrams: diagrams?.map((setting) => withSharedDiagram(setting, list)),
    variants: { ...lesson.variants, title, otherTitle, fault, figure, list },
  };
}

/** The steps of today's lesson fit a revision that differs from today's lab only in what the lab leaves to defaults. */
export function keepsLessonSteps(
  today: Lab,
  lesson: Lesson | null,
  released: { scenario: Scenario; variants?: ReleasedVariants },
): boolean {
  const { nodes, links, warmUpSec } = released.scenario;
  const hasValuesOf = ({ id, params = {} }: ScenarioNode): boolean => {
    const former = nodes.find((node) => node.id === id)?.params;
    return Object.entries(params).every(([param, value]) => former?.[param] === value);
  };
  return (
    lesson !== null &&
    releasedLessonOf(today, lesson, released) === lesson &&
    warmUpSec === today.scenario.warmUpSec &&
    JSON.stringify(links) === JSON.stringify(today.scenario.links) &&
    today.scenario.nodes.every(hasValuesOf)
  );
}

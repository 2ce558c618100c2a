/** Draws the `keymap` widget: the rule, its picture with a sample of keys, and what became of them. */
import type { Size } from '../../geometry';
import { group, type Mark } from '../marks';
import type { WidgetRenderer } from '../renderers';
import { fitText, STRESS_INK } from '../text';
import { FORMS, partAt, type Keymap } from './forms';

const LINE_HEIGHT = 22;
const MIN_PICTURE_HEIGHT = 60;

function draw(data: Keymap, { width, height }: Size): Mark[] {
  const { form, rule, caption } = data;
  const room = { width, height: height - 2 * LINE_HEIGHT };
  const title = fitText(rule, { x: 0, y: 8 }, width, { ink: 'ink', isBold: true });
  if (room.height < -LINE_HEIGHT / 2) return title;
  return [
    ...title,
    group(form, { x: 0, y: LINE_HEIGHT }, room.height < MIN_PICTURE_HEIGHT ? [] : FORMS[form](data, room)),
    ...fitText(caption.words, { x: 0, y: height - 7 }, width, {
      ink: STRESS_INK[caption.stress],
      isBold: true,
    }),
  ];
}

export const drawer: WidgetRenderer<Keymap> = {
  widthNeeds: () => ({ least: 190, grows: 1 }),
  draw,
  describe: (data) => [
    `${[data.rule[0], data.caption.words[0]].join('; ')}.`,
    ...data.keys.flatMap(({ key, at }) => {
      const part = partAt(data, at);
      return part ? `key ${key} is on ${part.owner}` : [];
    }),
  ],
};

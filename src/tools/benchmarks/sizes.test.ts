import { expect, it } from 'vitest';
import { splitScripts } from './sizes';

const manifest = {
  'index.html': { file: 'index.js' },
  lab: { file: 'lab.js', imports: ['index.html'] },
  'src/app/charts/live/plot.tsx': { file: 'plot.js', imports: ['index.html', 'recharts'] },
  recharts: { file: 'recharts.js', imports: ['index.html'] },
  curve: { file: 'curve.js', imports: ['recharts'] },
  simulator: { file: 'simulator.js', isWorker: true },
};
const loaded = ['start.js', 'index.js', 'lab.js', 'plot.js', 'recharts.js', 'simulator.js'];

it('counts the page and the worker apart, without the charts', () => {
  expect(splitScripts(loaded, manifest)).toEqual({
    page: ['start.js', 'index.js', 'lab.js'],
    worker: ['simulator.js'],
  });
});

it('counts the chart library when another loaded script imports it', () => {
  expect(splitScripts([...loaded, 'curve.js'], manifest).page).toContain('recharts.js');
});

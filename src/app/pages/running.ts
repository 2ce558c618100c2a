/** All of the page that needs a run. It is one file of the build, which the gallery loads after its first words. */
import { keepFocus } from './shell/keep-focus';

export { Drop } from './gallery/drop';
export { Playing } from './gallery/playing';
export { ProgressBar } from '../features/progress/progress-bar';
export { reportRun } from '../state/run/report';
export { LabPage, RunPage } from './shell/lab-page';

keepFocus(document.getElementById('root') ?? document.body);

/**
 * The parts of the page that need a running simulation. They form one chunk of the build, which the gallery loads after
 * it has shown its text.
 */
import { keepFocus } from './shell/keep-focus';

export { Drop } from './gallery/drop';
export { Playing } from './gallery/playing';
export { ProgressBar } from '../features/progress/progress-bar';
export { reportRun } from '../state/run/report';
export { LabPage, RunPage } from './shell/lab-page';

keepFocus(document.getElementById('root') ?? document.body);
export { HelpButton } from './shell/help-button';

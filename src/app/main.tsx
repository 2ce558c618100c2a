/** The entry point of the page: applies the theme, sets up offline use and `window.faultline`, and mounts the app. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '../ui/theme/tokens.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app';
import { Guard } from './state/loading/guard';
import { workOffline } from './state/offline';
import { followTheme } from './state/storage/prefs';

followTheme();
window.faultline = { run: async () => (await import('./pages/running')).reportRun() };
workOffline();
const root = document.getElementById('root');
if (root) {
  createRoot(root).render(
    <StrictMode>
      <Guard what="The page" whole>
        <App />
      </Guard>
    </StrictMode>,
  );
}

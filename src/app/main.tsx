import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import './theme/tokens.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app';
import { Guard } from './loading/guard';
import { workOffline } from './offline';
import { followTheme } from './prefs';

followTheme();
window.faultline = { run: async () => (await import('./running')).reportRun() };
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

/** The button that switches between the light and the dark theme. */
import { Moon, Sun } from 'lucide-react';
import { IconButton } from '../../../ui/button';
import { currentTheme, toggleTheme, usePrefs } from '../../state/storage/prefs';

export function ThemeButton() {
  usePrefs((prefs) => prefs.theme);
  const dark = currentTheme() === 'dark';
  return (
    <IconButton
      label={dark ? 'Light theme' : 'Dark theme'}
      icon={dark ? <Sun size={16} /> : <Moon size={16} />}
      onClick={toggleTheme}
    />
  );
}

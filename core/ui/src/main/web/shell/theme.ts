/** The color theme: the system's, unless the user has chosen one in this browser. */
import { Store, useStore } from '../data/store';

const KEY = 'moorage.theme';
const systemDark = matchMedia('(prefers-color-scheme: dark)');
const theme = new Store<'light' | 'dark'>('light');

/** "system", "light" or "dark". */
export const themeChoice = new Store(localStorage.getItem(KEY) ?? 'system');

function apply(): void {
  const dark = themeChoice.get() === 'system' ? systemDark.matches : themeChoice.get() === 'dark';
  theme.set((document.documentElement.dataset.theme = dark ? 'dark' : 'light'));
}

export function chooseTheme(choice: string): void {
  localStorage.setItem(KEY, choice);
  themeChoice.set(choice);
  apply();
}

export const useTheme = (): 'light' | 'dark' => useStore(theme);

/** The current value of a design token, for drawing on a canvas. */
export const cssToken = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

systemDark.addEventListener('change', apply);
apply();

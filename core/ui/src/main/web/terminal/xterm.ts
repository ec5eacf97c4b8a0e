/** Opens xterm.js under a Content Security Policy that forbids inline styles, for which it has no option. */
import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { styleNonce } from '../shell/nonce';
import { cssToken } from '../shell/theme';

/** Gives style elements the nonce, and sets style attributes through the CSS object model, which the policy allows. */
function createElement(tag: string): HTMLElement {
  const element = Document.prototype.createElement.call(document, tag);
  if (tag === 'style') element.nonce = styleNonce;
  element.setAttribute = (name, value) => {
    if (name === 'style') element.style.cssText = value;
    else Element.prototype.setAttribute.call(element, name, value);
  };
  return element;
}

const documentOverride = new Proxy(document, {
  get(target, name) {
    const value: unknown = name === 'createElement' ? createElement : Reflect.get(target, name);
    return typeof value === 'function' ? value.bind(target) : value;
  },
});

/** The terminal follows the size of its parent until it is disposed. */
export function openTerminal(parent: HTMLElement): Terminal {
  const { backgroundColor: background, color: foreground } = getComputedStyle(parent.parentElement!);
  const terminal = new Terminal({
    documentOverride,
    fontFamily: cssToken('--mono'),
    fontSize: 13,
    scrollback: 5_000,
    theme: { background, foreground },
  });
  const fit = new FitAddon();
  const observer = new ResizeObserver(() => fit.fit());
  terminal.loadAddon(fit);
  terminal.loadAddon({ activate: () => observer.observe(parent), dispose: () => observer.disconnect() });
  // The scrollbar's style element ignores documentOverride.
  Object.assign(document, { createElement });
  try {
    terminal.open(parent);
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
  fit.fit();
  return terminal;
}

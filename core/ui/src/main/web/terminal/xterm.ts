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

/** The terminal follows the size of its parent until it is disposed. */
export function openTerminal(parent: HTMLElement): Terminal {
  const { backgroundColor: background, color: foreground } = getComputedStyle(parent.parentElement!);
  const terminal = new Terminal({
    fontFamily: cssToken('--mono'),
    fontSize: 13,
    scrollback: 5_000,
    theme: { background, foreground },
  });
  const fit = new FitAddon();
  const observer = new ResizeObserver(() => fit.fit());
  terminal.loadAddon(fit);
  terminal.loadAddon({ activate: () => observer.observe(parent), dispose: () => observer.disconnect() });
  // Parts of xterm.js ignore its documentOverride option, so the real document is patched while the terminal exists.
  terminal.loadAddon({
    activate: () => Object.assign(document, { createElement }),
    dispose: () => Reflect.deleteProperty(document, 'createElement'),
  });
  terminal.open(parent);
  fit.fit();
  return terminal;
}

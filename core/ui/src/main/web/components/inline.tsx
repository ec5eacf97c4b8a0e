/** Small components that sit in a line of text. */
import { Copy } from 'lucide';
import type { ComponentChildren } from 'preact';
import { Store, useStore } from '../data/store';
import { formatTime, relativeTime } from '../format';
import { Icon } from './icon';
import { toast } from './toast';

const clock = new Store(Date.now());
setInterval(() => document.hidden || clock.set(Date.now()), 1_000);

/** The time in milliseconds, updated every second. */
export const useNow = (): number => useStore(clock);

export function Time({ iso }: { iso: string | null | undefined }) {
  const now = useNow();
  return iso ? (
    <time dateTime={iso} title={formatTime(iso)}>
      {relativeTime(iso, now)}
    </time>
  ) : null;
}

/** Links to an HTTP or HTTPS URL. Any other address is shown as text. */
export function ExternalLink({ url, children = url }: { url: string; children?: ComponentChildren }) {
  return /^https?:\/\//.test(url) ? (
    <a href={url} target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  ) : (
    <span>{children}</span>
  );
}

/** Renders nothing on plain HTTP to another host, where browsers provide no clipboard. */
export function CopyButton({ text }: { text: string }) {
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => toast('Copied.'),
      () => toast('Cannot copy: the browser denied access to the clipboard.', 'bad'),
    );
  return isSecureContext ? (
    <button type="button" class="icon-button" title="Copy" aria-label={`Copy ${text}`} onClick={copy}>
      <Icon icon={Copy} />
    </button>
  ) : null;
}

/** Messages, and the loading, empty and error states. */
import { CircleAlert, CircleCheck, Info, TriangleAlert } from 'lucide';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useStore } from '../data/store';
import { type Result, masterReachable } from '../data/use-data';
import type { Tone } from './badge';
import { Icon } from './icon';

const ICONS = { good: CircleCheck, bad: CircleAlert, warn: TriangleAlert, info: Info, neutral: Info };

export function Notice({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return (
    <div class={`notice tone-${tone}`} role={tone === 'bad' ? 'alert' : undefined}>
      <Icon icon={ICONS[tone]} />
      <div>{children}</div>
    </div>
  );
}

export const Empty = ({ children }: { children: ComponentChildren }) => <div class="empty">{children}</div>;

export const Loading = () => <div class="empty loading">{useStore(masterReachable) ? 'Loading…' : 'This appears when the master responds again.'}</div>;

/** The error for code that could not be downloaded. A browser does not repeat such a download, so the page reloads when an outage ends. */
export function DownloadFailure({ children }: { children: ComponentChildren }) {
  const reachable = useStore(masterReachable);
  const outage = useRef(false);
  outage.current ||= !reachable;
  useEffect(() => void (reachable && outage.current && location.reload()), [reachable]);
  return reachable && !outage.current ? <Notice tone="bad">{children}</Notice> : <Loading />;
}

/** Renders the data of a request once it has arrived, below the latest error if there is one. */
export function Loaded<T>({ result, children }: { result: Result<T>; children: (data: T) => ComponentChildren }) {
  return (
    <>
      {result.error && <Notice tone="bad">{result.error.message}</Notice>}
      {result.data === undefined ? result.loading && <Loading /> : children(result.data)}
    </>
  );
}

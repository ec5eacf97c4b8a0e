/** Keeps the data on screen up to date. Components that read the same path share one poller. */
import { useLayoutEffect, useState } from 'preact/hooks';
import { Poller, type Result } from './poller';
import { Store } from './store';

export type { Result };

/** Whether the latest poll got a response. */
export const masterReachable = new Store(true);

const active = new Map<string, { poller: Poller; readers: number }>();

/** Fetches everything on screen again now. */
export function refresh(): void {
  active.forEach(({ poller }) => poller.restart());
}

document.addEventListener('visibilitychange', refresh);

interface Options {
  /** Infinity fetches once, and again on {@link refresh}. */
  intervalMillis?: number;
  /** Returns the data of the previous path while a new path loads. */
  keepPrevious?: boolean;
}

export function useData<T>(path: string | undefined, { intervalMillis = 2_000, keepPrevious }: Options = {}): Result<T> {
  const [latest, setLatest] = useState<{ path: string; result: Result<T> }>();
  useLayoutEffect(() => {
    if (path === undefined) return undefined;
    const key = `${intervalMillis} ${path}`;
    const entry = active.get(key) ?? { poller: new Poller(path, intervalMillis, masterReachable), readers: 0 };
    const { poller } = entry;
    const update = () => setLatest({ path, result: poller.result.get() as Result<T> });
    const unsubscribe = poller.result.subscribe(update);
    active.set(key, entry);
    if (entry.readers++ === 0) poller.restart();
    if (!poller.result.get().loading) update();
    return () => {
      unsubscribe();
      if (--entry.readers > 0) return;
      poller.stop();
      active.delete(key);
    };
  }, [path, intervalMillis]);
  if (path === undefined) return { loading: false };
  return latest?.path === path ? latest.result : { data: keepPrevious ? latest?.result.data : undefined, loading: true };
}

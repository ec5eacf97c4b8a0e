/** Hash routes: "#/services/%2Fweb?tab=logs" has the parts ["services", "/web"] and the query {tab: "logs"}. */
import { type Query, withQuery } from '../data/http';
import { Store, useStore } from '../data/store';

/** The first parts of the console's own addresses. A kind cannot take one. */
export const OWN_AREAS = 'cluster problems events usage create deployments workloads tasks agents roles shares frameworks volumes secrets rules plugins plugin manual'.split(' ');

export interface Route {
  parts: string[];
  query: URLSearchParams;
  /** Whether the address names no page. */
  start: boolean;
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part; // A stray percent sign.
  }
}

function currentRoute(): Route {
  const [path, ...query] = location.hash.replace(/^#\/?/, '').split('?');
  return { parts: (path || 'cluster').split('/').map(decode), query: new URLSearchParams(query.join('?')), start: !path };
}

const route = new Store(currentRoute());
addEventListener('hashchange', () => route.set(currentRoute()));

export const useRoute = (): Route => useStore(route);

export const href = (parts: string[], query?: Query): string => withQuery(`#/${parts.map(encodeURIComponent).join('/')}`, query);

export function navigate(parts: string[], query?: Query): void {
  location.hash = href(parts, query);
}

/** Changes query parameters without adding a history entry. An undefined or empty value removes the parameter. */
export function setQuery(changes: Query): void {
  const { parts, query } = currentRoute();
  history.replaceState(null, '', href(parts, { ...Object.fromEntries(query), ...changes }));
  route.set(currentRoute());
}

export function useQuery(name: string, fallback = ''): [string, (value: string | undefined) => void] {
  return [useRoute().query.get(name) ?? fallback, (value) => setQuery({ [name]: value === fallback ? undefined : value })];
}

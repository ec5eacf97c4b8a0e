import { setQuery, useRoute } from '../shell/router';

export const PAGE_SIZE = 25;
const PAGE_MAX = 1_000_000;

export interface ListState {
  search: string;
  sort: string;
  status: string;
  /** Counted from 1. */
  page: number;
  offset: number;
  /** A change without a page returns to the first page. */
  update(change: { q?: string; sort?: string; status?: string; page?: number }): void;
}

/** The search, sort order, status filter and page of a list, kept in the URL under names that start with the prefix. */
export function useListState(prefix = '', defaultSort = ''): ListState {
  const { query } = useRoute();
  const read = (name: string) => query.get(prefix + name) ?? '';
  const page = Math.min(PAGE_MAX, Math.max(1, parseInt(read('page'), 10) || 1));
  return {
    search: read('q'),
    sort: read('sort') || defaultSort,
    status: read('status'),
    page,
    offset: (page - 1) * PAGE_SIZE,
    update(change) {
      const entries = Object.entries({ ...change, page: change.page === 1 ? undefined : change.page });
      setQuery(Object.fromEntries(entries.map(([name, value]) => [prefix + name, value])));
    },
  };
}

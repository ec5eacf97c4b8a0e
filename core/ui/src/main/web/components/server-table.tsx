import { type Query, withQuery } from '../data/http';
import { totalCount } from '../data/summary';
import { useData } from '../data/use-data';
import { useDebounced } from '../data/use-debounced';
import { formatNumber } from '../format';
import type { ListPage, StatusCounts, TaskPage, WorkloadPage } from '../schema';
import { statusTone } from './badge';
import { type ListState, PAGE_SIZE, useListState } from './list-state';
import { Notice } from './notice';
import { type ListProps, PagedTable } from './paged-table';

type Page<R> = ListPage & { items: R[] } & Partial<Pick<WorkloadPage, 'unavailable'> & Pick<TaskPage, 'complete'>>;

interface Props<R> extends Omit<ListProps<R>, 'rows'> {
  /** A route with the parameters and response of /moorage/v1/lists. */
  path: string;
  filter?: Query;
}

function StatusFilter({ counts, state }: { counts: StatusCounts; state: ListState }) {
  const option = (status: string, count: number) => (
    <button key={status} type="button" aria-pressed={state.status === status} onClick={() => state.update({ status })}>
      {status || 'All'} <span class={`count tone-${statusTone(status)}`}>{formatNumber(count)}</span>
    </button>
  );
  const statuses = new Set([...Object.keys(counts), state.status].filter(Boolean).sort());
  return statuses.size === 0 ? null : (
    <div class="segmented" role="group" aria-label="Filter by status">
      {option('', totalCount(counts))}
      {[...statuses].map((status) => option(status, counts[status] ?? 0))}
    </div>
  );
}

/** A list that the master searches, sorts and pages. Only the visible page is fetched. */
export function ServerTable<R>({ path, filter, children, empty, ...table }: Props<R>) {
  const state = useListState(table.prefix, table.defaultSort);
  const q = useDebounced(state.search);
  const query = { ...filter, q, status: state.status, sort: state.sort, offset: state.offset, limit: PAGE_SIZE };
  const { data, error, loading } = useData<Page<R>>(withQuery(path, query), { keepPrevious: true });
  const stale = loading || q !== state.search;
  return (
    <>
      {error && <Notice tone="bad">{error.message}</Notice>}
      {!!data?.unavailable?.length && <Notice tone="warn">This list may be incomplete: no response from the plugin for {data.unavailable.join(', ')}.</Notice>}
      {data?.complete === false && <Notice tone="warn">This list may be incomplete: some agents have not reconnected to the new leader.</Notice>}
      <PagedTable {...table} state={state} rows={data?.items ?? []} total={data?.total} stale={stale} empty={stale ? 'Loading…' : error ? 'No data.' : empty}>
        {children}
        <StatusFilter counts={data?.counts ?? {}} state={state} />
      </PagedTable>
    </>
  );
}

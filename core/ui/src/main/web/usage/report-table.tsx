import { type Column, Notice, PagedTable } from '../components';
import { PAGE_SIZE, useListState } from '../components/list-state';
import { fetchText, withQuery } from '../data/http';
import { saveCsv } from '../data/save-file';
import { useAction } from '../data/use-action';
import { useData } from '../data/use-data';
import type { UsageName, UsageReport } from '../schema';

interface Props<R> {
  /** Names the URL parameters and the exported file. */
  id: string;
  title: string;
  path: string;
  columns: Column<R>[];
  empty: string;
  summary: UsageReport;
}

const download = async (path: string, name: string): Promise<void> => saveCsv(name, [await fetchText(path, {})]);

/** One page of a report, and the export of all rows that match the search. */
export function ReportTable<R extends UsageName & { part?: string }>({ id, path, empty, summary, ...table }: Props<R>) {
  const state = useListState(`${id}.`);
  const { busy, run } = useAction();
  const selection = withQuery(path, { q: state.search, sort: state.sort });
  // A long period is expensive to sum and changes slowly.
  const intervalMillis = summary.recordedSeconds > 7_200 ? 120_000 : 10_000;
  const { data, error } = useData<{ items: R[]; total: number }>(withQuery(selection, { offset: state.offset, limit: PAGE_SIZE }), { intervalMillis, keepPrevious: true });
  const scope = new URLSearchParams(path.split('?')[1]);
  const name = ['usage', id, scope.get('role'), scope.get('workload'), state.search, summary.from.slice(0, 16), 'to', summary.to.slice(0, 16)];
  const exportCsv = () => run('Export', () => download(withQuery(selection, { format: 'csv' }), `${name.join('-').replaceAll(':', '').replace(/[^\w.]+/g, '-')}.csv`));
  return (
    <>
      {error && <Notice tone="bad">{error.message}</Notice>}
      <PagedTable {...table} state={state} total={data?.total} rows={data?.items ?? []} rowKey={(row) => [row.role, row.kind, row.workload, row.part].join(' ')} empty={data ? empty : 'Loading…'}>
        <span class="spacer" />
        <button type="button" aria-disabled={busy} onClick={exportCsv}>
          Export CSV
        </button>
      </PagedTable>
    </>
  );
}

/** The table of tasks that have ended. */
import { ActionButton, type Column, Notice, type Tab, Table, resourceColumns, statusColumn, timeColumn } from '../components';
import { PAGE_SIZE } from '../components/list-state';
import type { Query } from '../data/http';
import { useDebounced } from '../data/use-debounced';
import { formatDuration, shortTaskId } from '../format';
import type { TaskRun } from '../schema';
import { taskHref } from '../shell/links';
import { href, setQuery, useRoute } from '../shell/router';
import { exportHistory, useHistory } from './history-api';

export const PERIODS = new Map(Object.entries({ '': 'Any time', '1h': 'Last hour', '24h': 'Last 24 hours', '7d': 'Last 7 days' }));

export const historyHref = (workload: string): string => href(['tasks'], { tab: 'history', workload });

export const durationOf = ({ startedAt, end }: TaskRun): string | undefined =>
  startedAt && end && formatDuration(Math.max(0, Date.parse(end.at) - Date.parse(startedAt)) / 1000);

const COLUMNS: Column<TaskRun>[] = [
  {
    id: 'id',
    title: 'Task',
    cell: (run) => (
      <a href={taskHref(run)} title={run.id}>
        {shortTaskId(run.id)}
      </a>
    ),
  },
  { id: 'outcome', title: 'Outcome', cell: ({ end }) => end && statusColumn.cell?.({ status: end.outcome, message: end.message }) },
  { id: 'workload', title: 'Workload', cell: ({ workload }) => [<a href={historyHref(workload.id)}>{workload.id}</a>, <small>{workload.part}</small>] },
  { id: 'hostname', title: 'Agent', cell: (run) => <span class="nowrap">{run.hostname}</span> },
  ...resourceColumns<TaskRun>((run) => run.request.resources),
  { id: 'duration', title: 'Duration', numeric: true, value: durationOf },
  timeColumn('ended', 'Ended', (run) => run.end?.at),
];

/** The tab of a workload's page. The history names the kind by the ID of its plugin. */
export const pastTasksTab = (scope: Query): Tab => ({
  id: 'past',
  title: 'Past tasks',
  render: () => <HistoryTable scope={scope} />,
});

/** Without a scope, it lists all workloads and offers a filter for them. */
export function HistoryTable({ scope }: { scope?: Query }) {
  const { workload = '', search = '', since = '', failed, cursors } = Object.fromEntries(useRoute().query);
  // The cursors of all pages up to this one, because the history pages in one direction only.
  const trail = cursors?.split(',') ?? [];
  const settled = useDebounced(search);
  const filter = { workload, search: settled.trim(), since, failed, ...scope };
  const { data, error, loading } = useHistory({ ...filter, limit: PAGE_SIZE, cursor: trail.at(-1) }, true);
  const stale = loading || settled !== search;
  const narrow = (change: Query) => setQuery({ ...change, cursors: undefined });
  const step = (label: string, target: string[] | undefined) => (
    <button type="button" class="small" aria-disabled={!target} onClick={() => target && !stale && setQuery({ cursors: target.join(',') })}>
      {label}
    </button>
  );
  return (
    <div class="section" aria-busy={stale}>
      {error && <Notice tone="bad">{error.message}</Notice>}
      <div class="row">
        {!scope && (
          <input
            type="search"
            aria-label="Workload ID"
            placeholder="Search workload IDs"
            maxLength={256}
            value={search || workload}
            onInput={(event) => narrow({ search: event.currentTarget.value, workload: undefined })}
          />
        )}
        <select aria-label="Period" value={since} onChange={(event) => narrow({ since: event.currentTarget.value })}>
          {[...new Set([...PERIODS.keys(), since])].map((value) => (
            <option key={value} value={value}>
              {PERIODS.get(value) ?? `Since ${value}`}
            </option>
          ))}
        </select>
        <label class="row">
          <input type="checkbox" checked={failed === 'true'} onChange={(event) => narrow({ failed: event.currentTarget.checked || undefined })} />
          Failed only
        </label>
        <span class="spacer" />
        <ActionButton label="Export CSV" run={() => exportHistory(filter)} />
      </div>
      <Table
        title="Past tasks"
        columns={COLUMNS}
        rows={data?.tasks ?? []}
        rowKey={(run) => `${run.frameworkId} ${run.id} ${run.launchedAt}`}
        empty={stale ? 'Loading…' : error ? 'No data.' : 'No past task matches.'}
      />
      {(trail.length > 0 || data?.next) && (
        <div class="row pager">
          <span class="muted spacer">Page {trail.length + 1}</span>
          {step('Newer', trail.length > 0 ? trail.slice(0, -1) : undefined)}
          {step('Older', data?.next ? [...trail, data.next] : undefined)}
        </div>
      )}
    </div>
  );
}

import { ActionButton, type Column, PageHeader, ServerTable, StatusBadge, Time, roleColumn, statusColumn, timeColumn, withActions } from '../components';
import { call } from '../data/http';
import { useRights } from '../data/rights';
import type { WorkloadRow } from '../schema';
import { CreateLink, nameColumn, workloadList } from '../workloads/columns';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  statusColumn,
  { id: 'schedule', title: 'Schedule', cell: ({ details }) => (details.parents ? `After ${details.parents}` : <code class="nowrap">{details.schedule}</code>) },
  {
    id: 'lastRunAt',
    title: 'Last run',
    sortable: true,
    cell: ({ details }) => (
      <>
        {details.lastResult ? <StatusBadge status={details.lastResult} /> : <span class="muted">Never</span>}
        <small>
          <Time iso={details.lastRunAt} />
        </small>
      </>
    ),
  },
  timeColumn('nextRunAt', 'Next run', (row) => row.details.nextRunAt),
  roleColumn,
  {
    id: 'actions',
    title: 'Actions',
    cell: ({ id }) => (
      <ActionButton class="small" label={`Run ${id} now`} run={() => call('PUT', `/v1/scheduler/job/${encodeURIComponent(id)}`)}>
        Run now
      </ActionButton>
    ),
  },
];

export function JobsPage() {
  const columns = withActions(useRights().changesKind('cron'), COLUMNS);
  return (
    <>
      <PageHeader title="Cron jobs" description="Commands that run on a schedule or after other jobs.">
        <CreateLink kind="cron" noun="cron job" />
      </PageHeader>
      <ServerTable {...workloadList} title="Cron jobs" filter={{ kind: 'cron' }} columns={columns} empty="No cron jobs yet." />
    </>
  );
}

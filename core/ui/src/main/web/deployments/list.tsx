import { type Column, PageHeader, ServerTable, roleColumn, statusColumn, timeColumn } from '../components';
import type { WorkloadRow } from '../schema';
import { nameColumn, readyColumn, workloadList } from '../workloads/columns';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  statusColumn,
  readyColumn,
  roleColumn,
  { id: 'deployment', title: 'Deployment', cell: ({ details }) => <code title={details.deployment}>{details.deployment?.slice(0, 8)}</code> },
  timeColumn('changedAt', 'Started', (row) => row.changedAt),
];

export function DeploymentsPage() {
  return (
    <>
      <PageHeader title="Deployments" description="Services with a change in progress. Open a service to pause, promote or roll back." />
      <ServerTable {...workloadList} title="Deployments" filter={{ kind: 'service,pod', deploying: true }} columns={COLUMNS} empty="No deployments are in progress." />
    </>
  );
}

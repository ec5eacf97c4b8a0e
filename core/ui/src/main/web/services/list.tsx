import { type Column, PageHeader, ServerTable, resourceColumns, roleColumn, statusColumn, timeColumn } from '../components';
import type { WorkloadRow } from '../schema';
import { CreateLink, nameColumn, readyColumn, workloadList } from '../workloads/columns';
import { RebalanceButton, RebalanceProgress } from './rebalance';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  statusColumn,
  readyColumn,
  roleColumn,
  ...resourceColumns<WorkloadRow>((row) => row.resources),
  timeColumn('changedAt', 'Changed', (row) => row.changedAt),
];

export function ServicesPage() {
  return (
    <>
      <PageHeader title="Services" description="Long-running apps and pods. Resources are per instance.">
        <RebalanceButton />
        <CreateLink kind="service" noun="service" />
      </PageHeader>
      <RebalanceProgress />
      <ServerTable {...workloadList} title="Services" filter={{ kind: 'service,pod' }} columns={COLUMNS} empty="No services yet." />
    </>
  );
}

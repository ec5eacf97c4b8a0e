import { type Column, PageHeader, ServerTable, roleColumn, statusColumn, timeColumn } from '../components';
import type { WorkloadRow } from '../schema';
import { CreateLink, nameColumn, readyColumn, workloadList } from '../workloads/columns';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  statusColumn,
  { ...readyColumn, title: 'Succeeded' },
  { id: 'running', title: 'Running', sortable: true, numeric: true, value: (row) => row.details.running },
  { id: 'failed', title: 'Failed', sortable: true, numeric: true, value: (row) => row.details.failed },
  roleColumn,
  timeColumn('submittedAt', 'Submitted', (row) => row.details.submittedAt),
];

export function BatchesPage() {
  return (
    <>
      <PageHeader title="Batches" description="Task arrays and workflows that run to completion.">
        <CreateLink kind="batch" noun="batch" />
      </PageHeader>
      <ServerTable {...workloadList} title="Batches" defaultSort="-submittedAt" filter={{ kind: 'batch' }} columns={COLUMNS} empty="No batches yet." />
    </>
  );
}

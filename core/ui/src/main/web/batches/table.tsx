import { type Column, ServerTable, roleColumn, statusColumn, timeColumn } from '../components';
import type { WorkloadRow } from '../schema';
import { nameColumn, readyColumn, workloadList } from '../workloads/columns';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  statusColumn,
  { ...readyColumn, title: 'Succeeded' },
  { id: 'running', title: 'Running', sortable: true, numeric: true, value: (row) => row.details.running },
  { id: 'failed', title: 'Failed', sortable: true, numeric: true, value: (row) => row.details.failed },
  roleColumn,
  timeColumn('submittedAt', 'Submitted', (row) => row.details.submittedAt),
];

/** Batch jobs and workflows, optionally only those whose ID starts with `idPrefix`. */
export function BatchTable({ title, empty, idPrefix }: { title: string; empty: string; idPrefix?: string }) {
  return <ServerTable {...workloadList} title={title} defaultSort="-submittedAt" filter={{ kind: 'batch', prefix: idPrefix }} columns={COLUMNS} empty={empty} />;
}

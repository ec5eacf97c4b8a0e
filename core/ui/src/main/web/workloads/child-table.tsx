import { ClientTable, Ratio, StatusBadge } from '../components';
import type { WorkloadChild } from '../schema';
import { workloadHref } from '../shell/links';

/** The workloads that an operator's workload owns. */
export function ChildTable({ rows }: { rows: WorkloadChild[] }) {
  return (
    <ClientTable
      title="Children"
      prefix="children."
      rows={rows}
      rowKey={(row) => `${row.kind}:${row.id}`}
      columns={[
        { id: 'id', title: 'Workload', value: (row) => row.id, cell: (row) => <a href={workloadHref(row.kind, row.id)}>{row.id}</a> },
        { id: 'kind', title: 'Kind', value: (row) => row.kind },
        { id: 'state', title: 'State', value: (row) => row.state, cell: (row) => <StatusBadge status={row.state} /> },
        { id: 'ready', title: 'Ready', value: (row) => row.ready, cell: (row) => <Ratio value={row.ready} total={row.desired} tone="good" /> },
        { id: 'message', title: 'Message', value: (row) => row.message },
      ]}
    />
  );
}

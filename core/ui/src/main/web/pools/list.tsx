import { type Column, PageHeader, ServerTable, statusColumn } from '../components';
import { formatAmount } from '../format';
import type { WorkloadRow } from '../schema';
import { CreateLink, nameColumn, readyColumn, workloadList } from '../workloads/columns';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  statusColumn,
  { id: 'provider', title: 'Provider', cell: ({ details }) => details.provider },
  { ...readyColumn, title: 'Machines' },
  { id: 'cost', title: 'Cost per hour', numeric: true, cell: ({ details }) => details.costPerHour && formatAmount(Number(details.costPerHour)) },
];

export function PoolsPage() {
  return (
    <>
      <PageHeader title="Node pools" description="Machines that the cluster rents when work waits, and returns when they are idle.">
        <CreateLink kind="pool" noun="node pool" />
      </PageHeader>
      <ServerTable {...workloadList} title="Node pools" filter={{ kind: 'pool' }} columns={COLUMNS} empty="No node pools." />
    </>
  );
}

import { type Column, PageHeader, QuerySelect, ServerTable, roleColumn, statusColumn } from '../components';
import type { WorkloadRow } from '../schema';
import { useQuery } from '../shell/router';
import { useCatalog } from './catalog';
import { nameColumn, readyColumn, workloadList } from './columns';

const COLUMNS: Column<WorkloadRow>[] = [
  nameColumn,
  { id: 'kind', title: 'Kind', sortable: true, value: (row) => row.kind },
  statusColumn,
  readyColumn,
  roleColumn,
];

export function WorkloadTable({ role }: { role?: string }) {
  const [kind] = useQuery('kind');
  const kinds = useCatalog().data?.kinds.map(({ name }) => name) ?? [];
  return (
    <ServerTable {...workloadList} title="Workloads" filter={{ kind, role }} columns={COLUMNS} empty="No workloads. Start one with “moor run FILE”.">
      <QuerySelect name="kind" options={kinds} />
    </ServerTable>
  );
}

export function WorkloadsPage() {
  return (
    <>
      <PageHeader title="Workloads" description="Work of every kind, including engine clusters and the kinds that plugins add." />
      <WorkloadTable />
    </>
  );
}

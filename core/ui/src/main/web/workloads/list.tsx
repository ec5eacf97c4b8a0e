import { type Column, PageHeader, QuerySelect, ServerTable, roleColumn, statusColumn } from '../components';
import type { WorkloadRow } from '../schema';
import { useQuery } from '../shell/router';
import { useCatalog } from './catalog';
import { CreateLink, nameColumn, readyColumn, workloadList } from './columns';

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

export function EnginesPage() {
  const columns = COLUMNS.filter(({ id }) => id !== 'kind');
  return (
    <>
      <PageHeader title="Engines" description="Clusters of engines such as Flink, Ray and Hadoop.">
        <CreateLink kind="engine" noun="cluster" />
      </PageHeader>
      <ServerTable {...workloadList} title="Engines" filter={{ kind: 'engine' }} columns={columns} empty="No engine clusters. Start one with “moor run FILE”." />
    </>
  );
}

export function WorkloadsPage() {
  return (
    <>
      <PageHeader title="All workloads" description="Work of every kind, including the kinds that plugins add." />
      <WorkloadTable />
    </>
  );
}

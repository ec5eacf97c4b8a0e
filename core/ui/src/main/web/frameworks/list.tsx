import { type Column, PageHeader, ServerTable, resourceColumns, shareColumn, statusColumn, tasksColumn } from '../components';
import type { FrameworkRow } from '../schema';
import { href } from '../shell/router';

const COLUMNS: Column<FrameworkRow>[] = [
  {
    id: 'name',
    title: 'Name',
    sortable: true,
    cell: (row) => (
      <>
        <a href={href(['frameworks', row.id])}>{row.name || row.id}</a>
        <small>{row.plugin ? `Plugin ${row.plugin}` : row.id}</small>
      </>
    ),
  },
  statusColumn,
  { id: 'roles', title: 'Roles', cell: (row) => <span class="two-lines">{row.roles.join(', ')}</span> },
  shareColumn,
  tasksColumn,
  ...resourceColumns<FrameworkRow>((row) => row.allocated),
  { id: 'offers', title: 'Offers', sortable: true, numeric: true, value: (row) => row.offers },
];

export function FrameworkTable({ role, prefix }: { role?: string; prefix?: string }) {
  return <ServerTable title="Frameworks" path="/moorage/v1/lists/frameworks" filter={{ role }} prefix={prefix} defaultSort="status" columns={COLUMNS} rowKey={(row) => row.id} empty="No frameworks." />;
}

export function FrameworksPage() {
  return (
    <>
      <PageHeader title="Frameworks" description="The schedulers that receive offers and launch tasks." />
      <FrameworkTable />
    </>
  );
}

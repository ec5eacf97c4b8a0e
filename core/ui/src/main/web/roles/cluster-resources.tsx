import { Badge, type Column, Meter, Table } from '../components';
import { useData } from '../data/use-data';
import type { ClusterResource, ClusterResourceList } from '../schema';
import { href } from '../shell/router';

function Holders({ resource: { byAgent, disconnected } }: { resource: ClusterResource }) {
  if (disconnected.length === 0) return <>–</>;
  return (
    <>
      {disconnected.map((id) => (
        <p key={id}>
          <a href={href(['agents', id])}>{id}</a> <Badge tone="warn">holds {byAgent[id]}</Badge>
        </p>
      ))}
    </>
  );
}

const COLUMNS: Column<ClusterResource>[] = [
  { id: 'name', title: 'Cluster resource', value: (row) => row.name },
  { id: 'used', title: 'Used', numeric: true, value: (row) => row.used },
  { id: 'total', title: 'Total', numeric: true, value: (row) => row.total },
  { id: 'bar', title: 'Of its total', cell: (row) => <Meter total={row.total} segments={[{ value: row.used, tone: row.used > row.total ? 'warn' : 'info' }]} /> },
  { id: 'holders', title: 'Disconnected holders', cell: (row) => <Holders resource={row} /> },
];

/** The resources that belong to no agent. Shows nothing if there are none. */
export function ClusterResources() {
  const resources = useData<ClusterResourceList>('/moorage/v1/cluster-resources').data?.resources ?? [];
  return resources.length > 0 ? <Table title="Cluster resources" columns={COLUMNS} rows={resources} rowKey={(row) => row.name} /> : null;
}

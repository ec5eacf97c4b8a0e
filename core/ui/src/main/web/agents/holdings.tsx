/** What holds an agent's resources besides tasks. */
import { ClientTable, describeAmounts, resourceTitle } from '../components';
import { amount, formatResource } from '../format';
import type { Executor, MesosResource } from '../schema';
import { href } from '../shell/router';

function quantity({ name, scalar, ranges, set }: MesosResource): string | undefined {
  if (scalar) return formatResource(name, scalar.value);
  return (ranges?.range.map(({ begin, end }) => `${begin}–${end}`) ?? set?.item)?.join(', ');
}

export function ReservationTable({ resources }: { resources: MesosResource[] }) {
  return (
    <ClientTable
      title="Reservations"
      prefix="reservations."
      rows={resources}
      rowKey={(row) => JSON.stringify(row)}
      empty="No reservations or volumes."
      columns={[
        { id: 'role', title: 'Role', value: (row) => row.reservations?.at(-1)?.role },
        { id: 'type', title: 'Type', value: (row) => row.reservations?.at(-1)?.type.toLowerCase() },
        { id: 'resource', title: 'Resource', value: (row) => resourceTitle(row.name) },
        { id: 'volume', title: 'Volume', value: (row) => row.disk?.persistence?.id },
        { id: 'amount', title: 'Amount', numeric: true, value: (row) => row.scalar?.value, cell: quantity },
      ]}
    />
  );
}

export function ExecutorTable({ executors }: { executors: Executor[] }) {
  return (
    <ClientTable
      title="Executors"
      prefix="executors."
      rows={executors}
      rowKey={(row) => `${row.frameworkId} ${row.id}`}
      empty="No executors."
      columns={[
        { id: 'id', title: 'Executor', value: (row) => row.id },
        { id: 'name', title: 'Name', value: (row) => row.name },
        { id: 'framework', title: 'Framework', value: (row) => row.frameworkId, cell: (row) => <a href={href(['frameworks', row.frameworkId])}>{row.frameworkId}</a> },
        { id: 'resources', title: 'Resources', cell: ({ resources }) => describeAmounts({ cpus: amount(resources, 'cpus'), mem: amount(resources, 'mem') }) },
      ]}
    />
  );
}

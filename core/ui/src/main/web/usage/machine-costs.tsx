import { Card, ClientTable, type Column } from '../components';
import { apiPath, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatAmount } from '../format';
import type { PoolCost } from '../schema';
import { useKinds } from '../workloads/kinds';

const COLUMNS: Column<PoolCost>[] = [
  { id: 'name', title: 'Pool', value: (row) => row.pool },
  { id: 'provider', title: 'Provider', value: (row) => row.provider ?? '' },
  { id: 'role', title: 'Role', value: (row) => row.role ?? '(boot, idle and unallocated)' },
  { id: 'hours', title: 'Machine-hours', numeric: true, value: (row) => row.machineHours, cell: (row) => formatAmount(row.machineHours) },
  { id: 'cost', title: 'Cost', numeric: true, value: (row) => row.cost, cell: (row) => formatAmount(row.cost) },
];

/** The cost of rented machines in a period, if there is any. A role includes its sub-roles. */
export function MachineCosts({ from, to, role }: { from: string; to: string; role?: string }) {
  const kind = useKinds().kinds.find(({ machineCosts }) => machineCosts)?.kind;
  const path = kind && withQuery(apiPath('workloads', kind), { view: 'costs', from, to });
  const all = useData<{ rows: PoolCost[] }>(path, { intervalMillis: 10_000, keepPrevious: true }).data?.rows ?? [];
  const rows = all.filter((row) => !role || `${row.role ?? ''}/`.startsWith(`${role}/`));
  return rows.length === 0 ? null : (
    <Card title="Rented machines">
      <ClientTable title="Rented machines" prefix="machines." columns={COLUMNS} rows={rows} rowKey={(row) => `${row.pool} ${row.provider ?? ''} ${row.role ?? ''}`} />
    </Card>
  );
}

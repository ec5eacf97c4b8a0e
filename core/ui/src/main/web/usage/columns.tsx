/** The columns of the usage page's tables. */
import type { Column } from '../components';
import { formatAmount, formatNumber, formatPercentCell } from '../format';
import type { OversizedRow, UsageName, UsagePrices, UsageReport, UsageRow } from '../schema';
import { href, useRoute } from '../shell/router';

export const costTitle = (title: string, { currency }: UsagePrices): string => (currency ? `${title} (${currency})` : title);

/** Narrows the page, keeping its period and prices. */
function FilterLink({ filter, text }: { filter: Partial<UsageName>; text: string }) {
  const { from, to, prices } = Object.fromEntries(useRoute().query);
  return <a href={href(['usage'], { from, to, prices, ...filter })}>{text}</a>;
}

function nameColumns<R extends UsageName & { part?: string }>(): Column<R>[] {
  const name = ({ kind, workload, part }: R) => (
    <>
      {kind ? <FilterLink filter={{ kind, workload }} text={workload} /> : workload} {part}
    </>
  );
  return [
    { id: 'workload', title: 'Workload', sortable: true, cell: name },
    { id: 'kind', title: 'Kind', sortable: true, value: (row) => row.kind },
    { id: 'role', title: 'Role', sortable: true, cell: ({ role }) => (role === '(other roles)' ? role : <FilterLink filter={{ role }} text={role} />) },
  ];
}

function amountColumn<R>(id: string, title: string, value: (row: R) => number | undefined): Column<R> {
  return { id, title, numeric: true, sortable: true, cell: (row) => formatAmount(value(row)) };
}

export function hoursColumns({ totals, prices }: UsageReport, byRole: boolean): Column<UsageRow>[] {
  const column = amountColumn<UsageRow>;
  return [
    ...nameColumns<UsageRow>().filter(({ id }) => !byRole || id === 'role'),
    column('cpus', 'CPU-h', (row) => row.allocated.cpus),
    ...(totals.revocable?.cpus ? [{ ...column('revocable', 'Of it revocable', (row) => row.revocable?.cpus), sortable: false }] : []),
    column('usedCpus', 'CPU-h used', (row) => row.used?.cpus),
    column('mem', 'GiB-h', (row) => row.allocated.mem),
    column('usedMem', 'GiB-h used', (row) => row.used?.mem),
    { id: 'coverage', title: 'Measured', numeric: true, sortable: true, cell: (row) => formatPercentCell(row.coverage) },
    ...(totals.allocated.disk > 0 ? [column('disk', 'Disk GiB-h', (row) => row.allocated.disk)] : []),
    ...(totals.allocated.gpus > 0 ? [column('gpus', 'GPU-h', (row) => row.allocated.gpus)] : []),
    ...(prices ? [column('cost', costTitle('Cost', prices), (row) => row.cost), column('idleCost', 'Idle cost', (row) => row.idleCost)] : []),
  ];
}

function Suggestion({ row, name }: { row: OversizedRow; name: 'cpus' | 'mem' }) {
  const [requested, suggested, peak, mean] = [row.requested, row.suggested, row.peak, row.mean].map((size) => (name === 'mem' ? formatNumber(Math.round(size.mem)) : formatAmount(size.cpus)));
  return (
    <div class="nowrap">
      {requested} {suggested !== requested && <strong>→ {suggested}</strong>}
      <div class="muted">{`peak ${peak}, mean ${mean}`}</div>
    </div>
  );
}

export function oversizedColumns({ prices }: UsageReport): Column<OversizedRow>[] {
  const column = amountColumn<OversizedRow>;
  return [
    ...nameColumns<OversizedRow>().filter(({ id }) => id !== 'kind'),
    { id: 'cpus', title: 'CPUs per task', cell: (row) => <Suggestion row={row} name="cpus" /> },
    { id: 'mem', title: 'MiB per task', cell: (row) => <Suggestion row={row} name="mem" /> },
    column('savedCpus', 'Saves CPU-h', (row) => row.saved.cpus),
    column('savedMem', 'Saves GiB-h', (row) => row.saved.mem),
    ...(prices ? [column('savedCost', costTitle('Saves', prices), (row) => row.savedCost)] : []),
  ];
}

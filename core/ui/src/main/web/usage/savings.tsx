/** The pool compared with a separate cluster for each role. */
import { ClientTable, type Column, Empty, Loaded, Meter, Notice, PageHeader, Section, Stat, Table, resourceTitle } from '../components';
import { withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatAmount, formatDuration, formatNumber, formatPercent, formatResourceCell, formatTime } from '../format';
import type { ClusterSize, RolePeak, SavingsReport } from '../schema';
import { href, useRoute } from '../shell/router';
import { costTitle } from './columns';
import { ReportControls } from './dialogs';

const ROLES_MAX = 500;
const SIZES = { separate: 'Separate clusters', pooled: 'One pool without reclaim', pool: 'One pool', capacity: 'Capacity of the agents' };

type SizeName = keyof typeof SIZES;

function sizeColumns<R>({ separate, prices }: SavingsReport, size: (row: R) => ClusterSize): Column<R>[] {
  const resources = (['cpus', 'mem', 'disk', 'gpus'] as const).filter((name) => separate[name] > 0);
  return [
    ...resources.map((id) => ({ id, title: resourceTitle(id), numeric: true, value: (row: R) => size(row)[id], cell: (row: R) => formatResourceCell(id, size(row)[id]) })),
    ...(prices ? [{ id: 'cost', title: costTitle('Cost', prices), numeric: true, value: (row: R) => size(row).cost, cell: (row: R) => formatAmount(size(row).cost) }] : []),
  ];
}

function Headline({ report: { saved, savedByPooling, savedByReclaim, separate, prices } }: { report: SavingsReport }) {
  const cpus = (label: string, size: ClusterSize) => (
    <Stat label={label} value={formatNumber(size.cpus)}>
      {formatPercent(size.cpus / (separate.cpus || Infinity))} of separate clusters
    </Stat>
  );
  return (
    <div class="stats">
      {cpus('CPUs saved', saved)}
      {cpus('By pooling', savedByPooling)}
      {cpus('By reclaim', savedByReclaim)}
      <Stat label={prices ? costTitle('Money saved', prices) : 'Money saved'} value={formatAmount(saved.cost)}>
        {prices ? 'In the recorded time' : 'No prices are set'}
      </Stat>
    </div>
  );
}

function Comparison({ report }: { report: SavingsReport }) {
  if (report.recordedSeconds === 0) return <Empty>No usage is recorded for this period. Usage is recorded every 10 seconds.</Empty>;
  const sizes = (Object.keys(SIZES) as SizeName[]).flatMap((name) => (report[name] ? { name, size: report[name] } : []));
  const largest = Math.max(...sizes.map(({ size }) => size.cpus));
  const roleColumns: Column<RolePeak>[] = [
    { id: 'role', title: 'Role', value: (row) => row.role },
    ...sizeColumns<RolePeak>(report, (row) => row.peak),
    { id: 'mean', title: 'Mean CPUs', numeric: true, value: (row) => row.meanCpus, cell: (row) => formatAmount(row.meanCpus) },
    { id: 'at', title: 'CPU peak at', cell: (row) => formatTime(row.cpusPeakAt) },
  ];
  return (
    <>
      {report.unrecordedSeconds >= 1 && <Notice tone="info">Not included: {formatDuration(report.unrecordedSeconds)} that no master recorded.</Notice>}
      <Headline report={report} />
      <Table
        title="Cluster sizes"
        rows={sizes}
        rowKey={(row) => row.name}
        columns={[
          { id: 'name', title: 'Sized for the peak', cell: (row) => SIZES[row.name] },
          { id: 'bar', title: 'CPUs compared', cell: ({ name, size }) => <Meter total={largest} segments={[{ value: size.cpus, tone: SIZES[name] === SIZES.pool ? 'good' : 'info' }]} /> },
          ...sizeColumns<(typeof sizes)[number]>(report, (row) => row.size),
        ]}
      />
      <small class="muted">
        Peaks are the highest mean requests over {formatDuration(report.stepSeconds)}. Separate clusters need the sum of the roles' peaks, revocable work included. The pool needs the peak of all
        requests, less the revocable work that reclaimed resources covered.
      </small>
      <Section title="Peak of each role">
        {report.total > ROLES_MAX && <Notice tone="info">The table lists the {ROLES_MAX} roles with the most CPUs. The sizes above include all roles.</Notice>}
        <ClientTable title="Roles" prefix="roles." rows={report.items} defaultSort="-cpus" columns={roleColumns} rowKey={(row) => row.role} empty="No tasks ran in this period." />
      </Section>
    </>
  );
}

export function SavingsPage() {
  const { from = '24h', to, role, prices } = Object.fromEntries(useRoute().query);
  const query = { from, to, role, prices };
  const result = useData<SavingsReport>(withQuery('/moorage/v1/usage/savings', { ...query, limit: ROLES_MAX }), { intervalMillis: 10_000, keepPrevious: true });
  return (
    <>
      <PageHeader
        title={role ? `Savings within role ${role}` : 'Savings'}
        parent={['Usage', href(['usage'], query)]}
        description={result.data && `${formatTime(result.data.from)} to ${formatTime(result.data.to)}`}
      >
        <ReportControls from={from} prices={result.data?.prices} />
      </PageHeader>
      <Loaded result={result}>{(report) => <Comparison report={report} />}</Loaded>
    </>
  );
}

/** Resource-hours, cost and oversized requests over a period. */
import { Loaded, Notice, PageHeader, Stat, Tabs } from '../components';
import { type Query, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatAmount, formatDuration, formatPercent, formatTime } from '../format';
import type { UsageReport } from '../schema';
import { href, useRoute } from '../shell/router';
import { costTitle, hoursColumns, oversizedColumns } from './columns';
import { ReportControls } from './dialogs';
import { EvictionTable } from './evictions';
import { MachineCosts } from './machine-costs';
import { SeriesCharts } from './plots';
import { ReportTable } from './report-table';

const path = (route: string, query: Query) => withQuery(`/moorage/v1/usage/${route}`, query);

function Totals({ summary: { totals, prices } }: { summary: UsageReport }) {
  const use = (name: 'cpus' | 'mem') => (totals.used && totals.measured[name] > 0 ? `${formatPercent(totals.used[name] / totals.measured[name])} used while measured` : 'Use not measured');
  return (
    <div class="stats">
      <Stat label="CPU-hours allocated" value={formatAmount(totals.allocated.cpus)}>
        {use('cpus')}
      </Stat>
      <Stat label="Memory GiB-hours allocated" value={formatAmount(totals.allocated.mem)}>
        {use('mem')}
      </Stat>
      <Stat label="Task-hours" value={formatAmount(totals.taskHours)}>
        {totals.taskHours > 0 && `${formatPercent(totals.coverage)} measured`}
      </Stat>
      <Stat label={prices ? costTitle('Cost', prices) : 'Cost'} value={formatAmount(totals.cost)}>
        {prices ? totals.idleCost !== undefined && `${formatAmount(totals.idleCost)} of it idle` : 'No prices are set'}
      </Stat>
    </div>
  );
}

function Reports({ summary, query }: { summary: UsageReport; query: Query }) {
  const hours = (by: string, title: string) => ({
    id: `${by}s`,
    title,
    render: () => <ReportTable id={`${by}s`} title={title} path={path('report', { ...query, by })} columns={hoursColumns(summary, by === 'role')} summary={summary} empty="No tasks ran in this period." />,
  });
  const oversized = () => (
    <>
      <p class="muted">A suggestion is the highest use of any task plus 25%. Choose a period that includes the workload's highest load.</p>
      <ReportTable
        id="oversized"
        title="Oversized requests"
        path={path('oversized', query)}
        columns={oversizedColumns(summary)}
        summary={summary}
        empty="No oversized requests found. A workload needs a minute of measurements."
      />
    </>
  );
  const { role, kind, workload } = query;
  const evictions = { id: 'evictions', title: 'Recent evictions', render: () => <EvictionTable filter={{ role, kind, workload }} /> };
  return <Tabs label="Reports" tabs={[hours('workload', 'Workloads'), hours('role', 'Roles'), { id: 'oversized', title: 'Oversized requests', render: oversized }, evictions]} />;
}

export function UsagePage() {
  const { from = '24h', to, role, kind, workload, prices } = Object.fromEntries(useRoute().query);
  const scope = { from, to, role, kind, workload };
  const result = useData<UsageReport>(path('report', { ...scope, prices, by: 'role', limit: 0 }), { intervalMillis: 10_000, keepPrevious: true });
  const subject = workload ?? (role && `role ${role}`);
  return (
    <>
      <PageHeader
        title={subject ? `Usage of ${subject}` : 'Usage'}
        parent={subject ? ['All usage', href(['usage'], { from, to, prices })] : undefined}
        description={result.data && `${formatTime(result.data.from)} to ${formatTime(result.data.to)}`}
      >
        <ReportControls from={from} prices={result.data?.prices} />
        <a class="button" href={href(['usage', 'savings'], { from, to, role, prices })}>
          Savings
        </a>
      </PageHeader>
      <Loaded result={result}>
        {(summary) => (
          <>
            {summary.recordedSeconds > 0 && summary.unrecordedSeconds >= 1 && <Notice tone="info">Not included: {formatDuration(summary.unrecordedSeconds)} that no master recorded.</Notice>}
            <Totals summary={summary} />
            <SeriesCharts query={scope} />
            <Reports summary={summary} query={{ ...scope, prices }} />
            {!workload && <MachineCosts from={summary.from} to={summary.to} role={role} />}
          </>
        )}
      </Loaded>
    </>
  );
}

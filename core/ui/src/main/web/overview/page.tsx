import './overview.css';
import { AllocationTiles, Card, Empty, Loaded, Meter, PageHeader, Stat, Time, statusTone } from '../components';
import { listPath } from '../data/http';
import { useRights } from '../data/rights';
import { totalCount, useSummary } from '../data/summary';
import { useData } from '../data/use-data';
import { EventLink, eventKey } from '../events/list';
import { formatNumber } from '../format';
import type { ChangePage, ClusterSummary, StatusCounts } from '../schema';
import { useAreasInUse } from '../shell/areas-in-use';
import { UsagePlots } from '../usage/plots';
import { ControlPlane } from './control-plane';
import { TopProblems } from './problems';

const RECENT_CHANGES = 7;

function CountTile({ label, area, counts = {} }: { label: string; area: string; counts?: StatusCounts }) {
  const entries = Object.entries(counts).sort(([, a], [, b]) => b - a);
  const total = totalCount(counts);
  return (
    <Stat label={label} value={formatNumber(total)} href={`#/${area}`}>
      <Meter total={total} segments={entries.map(([status, value]) => ({ value, tone: statusTone(status) }))} />
      {entries.map(([status, count]) => `${formatNumber(count)}\u00a0${status}`).join(', ') || 'None'}
    </Stat>
  );
}

function Totals({ agents, tasks, workloads, allocated, total, reclaimed, revocableInUse }: ClusterSummary) {
  const { viewsKind } = useRights();
  const inUse = useAreasInUse();
  const services = { ...workloads.service };
  for (const [status, count] of Object.entries(workloads.pod ?? {})) services[status] = (services[status] ?? 0) + count;
  return (
    <>
      <div class="stats">
        <CountTile label="Agents" area="agents" counts={agents} />
        {viewsKind('service') && inUse('services') && <CountTile label="Services" area="services" counts={services} />}
        {viewsKind('cron') && inUse('jobs') && <CountTile label="Cron jobs" area="jobs" counts={workloads.cron} />}
        {viewsKind('batch') && inUse('batches') && <CountTile label="Batch and workflows" area="batches" counts={workloads.batch} />}
        <CountTile label="Tasks" area="tasks" counts={tasks} />
      </div>
      <AllocationTiles allocated={allocated} total={total} reclaimed={reclaimed} revocableInUse={revocableInUse} />
    </>
  );
}

function RecentChanges() {
  const { data } = useData<ChangePage>(listPath('changes', { limit: RECENT_CHANGES }));
  return (
    <Card title="Recent changes" actions={<a href="#/events">All events</a>}>
      {data?.total === 0 && <Empty>No recent changes.</Empty>}
      <ul class="plain feed">
        {data?.items.map((event) => (
          <li key={eventKey(event)}>
            <span class="spacer">
              <EventLink event={event} />
            </span>
            <Time iso={event.at} />
          </li>
        ))}
      </ul>
    </Card>
  );
}

export function OverviewPage() {
  return (
    <>
      <PageHeader title="Overview" />
      <TopProblems />
      <Loaded result={useSummary()}>{(summary) => <Totals {...summary} />}</Loaded>
      <UsagePlots />
      <div class="columns">
        <RecentChanges />
        <ControlPlane />
      </div>
    </>
  );
}

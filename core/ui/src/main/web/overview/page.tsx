import './overview.css';
import { AllocationTiles, Card, Empty, Loaded, Meter, PageHeader, Stat, Time, statusTone } from '../components';
import { listPath } from '../data/http';
import { totalCount, useSummary } from '../data/summary';
import { useData } from '../data/use-data';
import { EventLink, eventKey } from '../events/list';
import { formatNumber } from '../format';
import type { ChangePage, ClusterSummary, StatusCounts } from '../schema';
import { useAreasInUse } from '../shell/areas-in-use';
import { UsagePlots } from '../usage/plots';
import { useKinds } from '../workloads/kinds';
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
  const inUse = useAreasInUse();
  const countsOf = (kinds: string[]) => {
    const sums: StatusCounts = {};
    for (const [status, count] of kinds.flatMap((kind) => Object.entries(workloads[kind] ?? {}))) sums[status] = (sums[status] ?? 0) + count;
    return sums;
  };
  const lists = useKinds().lists.filter(({ purpose, route }) => purpose !== 'OTHER' && purpose !== 'INFRASTRUCTURE' && inUse(route.join('/')));
  return (
    <>
      <div class="stats">
        <CountTile label="Agents" area="agents" counts={agents} />
        {lists.map(({ title, route, kinds }) => <CountTile key={title} label={title} area={route.join('/')} counts={countsOf(kinds)} />)}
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

import { AllocationTiles, Badge, Card, type Fact, Facts, Loaded, Notice, PageHeader, StatusBadge, Tabs, Time } from '../components';
import { apiPath } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { EventTable } from '../events/list';
import { formatDuration, formatTime, plural } from '../format';
import { PluginStatus } from '../plugins/list';
import type { AgentDetail } from '../schema';
import { TaskTable } from '../tasks/list';
import { EvictionTable } from '../usage/evictions';
import { UsagePlots } from '../usage/plots';
import { NamedVolumes } from '../volumes/named';
import { AgentActions } from './actions';
import { DiskCards } from './disk';
import { ExecutorTable, ReservationTable } from './holdings';
import { describeAttributes } from './list';
import { MeshCard } from './mesh';

function Conditions({ agent: { drain, maintenance, whyNotOffered, tasks } }: { agent: AgentDetail }) {
  return (
    <>
      {drain?.state === 'DRAINING' ? (
        <Notice tone="warn">
          <strong>Draining: {plural(tasks, 'task')} left.</strong> {drain.movingUntil && `Services can move until ${formatTime(drain.movingUntil)}.`}
          {drain.waitsFor && <p>Waiting for: {drain.waitsFor}</p>}
        </Notice>
      ) : (
        whyNotOffered && <Notice tone="warn">No new tasks start here: {whyNotOffered}</Notice>
      )}
      {maintenance && (
        <Notice tone="info">
          Maintenance is scheduled from {formatTime(maintenance.start)}
          {maintenance.durationSeconds !== undefined && ` for ${formatDuration(maintenance.durationSeconds)}`}.
        </Notice>
      )}
    </>
  );
}

function Overview({ agent }: { agent: AgentDetail }) {
  const { may } = useRights();
  const runtimes = (agent.runtimes ?? []).map(({ name, available, warning }): Fact => [
    name,
    <>
      {available ? <Badge tone={warning ? 'warn' : 'good'}>{warning ? 'limits not enforced' : 'available'}</Badge> : <Badge tone="neutral">unavailable</Badge>}
      <small>{warning}</small>
    </>,
  ]);
  const plugins = (agent.plugins ?? []).map(({ id, version, state, reason }): Fact => [`${id} ${version}`, <PluginStatus status={state} reason={reason} />]);
  return (
    <>
      <AllocationTiles allocated={agent.allocated} total={agent.total} reclaimed={agent.reclaim?.reclaimed} revocableInUse={agent.reclaim?.revocableInUse} />
      {may('viewAgentUsage') && <UsagePlots agent={agent.id} />}
      <div class="columns">
        <Card title="Host">
          <Facts
            items={[
              agent.ip && ['Address', `${agent.ip}:${agent.port}`],
              ['Version', agent.version],
              ['Fault domain', agent.domain],
              agent.reclaim && ['Reclaim', agent.reclaim.enabled ? 'On' : `Off: ${agent.reclaim.reason}`],
              ['Attributes', describeAttributes(agent.attributes)],
              [agent.standing === 'ADMITTED' ? 'Registered' : 'Since', <Time iso={agent.since} />],
            ]}
          />
        </Card>
        <Card title="Runtimes and plugins">
          <Facts items={[...runtimes, ...plugins]} />
        </Card>
      </div>
      {agent.plugins?.some(({ id }) => id === 'mesh') && <MeshCard agentId={agent.id} />}
      {agent.disk && <DiskCards disk={agent.disk} />}
      <NamedVolumes filter={{ agentId: agent.id }} />
    </>
  );
}

function Details({ agent }: { agent: AgentDetail }) {
  const reserved = agent.resourcesByKind?.filter((resource) => resource.reservations?.length) ?? [];
  const executors = agent.executors ?? [];
  return (
    <>
      <Conditions agent={agent} />
      <Tabs
        label="Agent"
        tabs={[
          { id: 'overview', title: 'Overview', render: () => <Overview agent={agent} /> },
          { id: 'tasks', title: 'Tasks', count: agent.tasks, render: () => <TaskTable filter={{ agent: agent.id }} /> },
          { id: 'executors', title: 'Executors', count: executors.length, render: () => <ExecutorTable executors={executors} /> },
          { id: 'reservations', title: 'Reservations', count: reserved.length, render: () => <ReservationTable resources={reserved} /> },
          { id: 'evictions', title: 'Evictions', render: () => <EvictionTable filter={{ agent: agent.id }} /> },
          { id: 'events', title: 'Events', render: () => <EventTable prefix="events." filter={{ agent: agent.id }} /> },
        ]}
      />
    </>
  );
}

export function AgentPage({ id }: { id: string }) {
  const result = useData<AgentDetail>(apiPath('agents', id));
  const { data } = result;
  return (
    <>
      <PageHeader title={data?.hostname ?? 'Agent'} parent={['Agents', '#/agents']} status={data && <StatusBadge status={data.status} />} description={id}>
        {data && <AgentActions agent={data} />}
      </PageHeader>
      <Loaded result={result}>{(agent) => <Details agent={agent} />}</Loaded>
    </>
  );
}

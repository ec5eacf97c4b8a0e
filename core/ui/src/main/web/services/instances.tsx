/** The instances of an app or pod and its recent exits, each above the output of one task. */
import { Badge, ClientTable, type Column, ExternalLink, ServerTable, StatusBadge, Time } from '../components';
import { useData } from '../data/use-data';
import { formatTime, shortenIds } from '../format';
import { href } from '../shell/router';
import { KillButton } from '../tasks/kill';
import { OutputButton, OutputPanel, TaskLink } from '../tasks/output';
import { type Exit, type Instance, type Service, currentCrash, servicePath } from './api';
import type { AppOrPod } from './definition';
import './instances.css';
import { schemeOf } from './protocols';

/** Each log is polled separately. */
const COMBINED_LOGS_MAX = 6;

function Addresses({ instance: { ip, host, ports, status }, definition }: { instance: Instance; definition: AppOrPod }) {
  const address = ip.includes(':') ? `[${ip}]` : ip || host;
  return (
    <>
      {(status === 'staging' ? [] : ports).map((port, index) => {
        const scheme = schemeOf(definition, index);
        const text = `${address}:${port}`;
        return port !== 0 && <div>{scheme ? <ExternalLink url={`${scheme}://${text}`}>{text}</ExternalLink> : text}</div>;
      })}
    </>
  );
}

/** The tasks of an instance in the order of the pod's containers. An old instance can have others, which come first. */
function containersOf({ id, tasks }: Instance, { containers = [] }: AppOrPod) {
  return tasks
    .map((task) => {
      const name = task.id.slice(id.length + 1).replace(/\.\d+$/, '');
      const position = containers.findIndex((container) => container.name === name);
      return { ...task, name, position, kind: containers[position]?.kind ?? 'main' };
    })
    .sort((a, b) => a.position - b.position);
}

function Containers({ instance, definition, frameworkId }: { instance: Instance; definition: AppOrPod; frameworkId?: string }) {
  const { agentId } = instance;
  return (
    <div class="containers">
      {containersOf(instance, definition).map(({ id, name, kind, state }) => (
        <>
          <span>
            <TaskLink frameworkId={frameworkId} taskId={id} agentId={agentId}>
              {name}
            </TaskLink>{' '}
            {kind !== 'main' && <span class="count">{kind}</span>}
          </span>
          <StatusBadge status={state} />
          <span>
            <OutputButton taskId={id} agentId={agentId} />
          </span>
        </>
      ))}
    </div>
  );
}

export function Instances({ service, definition }: { service: Service; definition: AppOrPod }) {
  const { id, kind, frameworkId, lastExits } = service;
  const first = useData<{ items: Instance[]; total: number }>(servicePath('instances', id, { limit: COMBINED_LOGS_MAX })).data;
  const oldest = first?.items;
  const firstTask = (instance: Instance) => {
    const main = containersOf(instance, definition).find((container) => container.kind === 'main') ?? instance.tasks[0]!;
    return { taskId: main.id, agentId: instance.agentId };
  };
  const pod = kind === 'pod';
  const columns: Column<Instance>[] = [
    {
      id: 'id',
      title: 'Instance',
      sortable: true,
      cell: (row) =>
        pod ? (
          <span title={row.id}>{row.id.replace(/instance-([^.]{8})[^.]*$/, '$1')}</span>
        ) : (
          <TaskLink frameworkId={frameworkId} {...firstTask(row)} />
        ),
    },
    { id: 'status', title: 'Status', sortable: true, cell: (row) => <StatusBadge status={row.status} /> },
    ...(pod
      ? [{ id: 'containers', title: 'Containers', cell: (row: Instance) => <Containers instance={row} definition={definition} frameworkId={frameworkId} /> }]
      : []),
    {
      id: 'version',
      title: 'Version',
      sortable: true,
      cell: (row) => <span title={formatTime(row.version)}>{row.outdated ? <Badge tone="warn">old</Badge> : 'current'}</span>,
    },
    { id: 'host', title: 'Agent', sortable: true, cell: (row) => <a href={href(['agents', row.agentId])}>{row.host}</a> },
    { id: 'address', title: 'Address', cell: (row) => <Addresses instance={row} definition={definition} /> },
    { id: 'stagedAt', title: 'Launched', sortable: true, cell: (row) => <Time iso={row.stagedAt} /> },
    {
      id: 'actions',
      title: 'Actions',
      numeric: true,
      cell: (row) => (
        <>
          {!pod && <OutputButton {...firstTask(row)} />} <KillButton small kind={kind} workload={id} taskId={firstTask(row).taskId} />
        </>
      ),
    },
  ];
  return (
    <>
      <ServerTable
        title="Instances"
        path={servicePath('instances', id)}
        columns={columns}
        rowKey={(row) => row.id}
        defaultSort="stagedAt"
        empty="No instances are running."
      />
      <OutputPanel
        frameworkId={frameworkId}
        fallback={currentCrash(service) ?? (oldest && (oldest[0] ? firstTask(oldest[0]) : lastExits[0]))}
        instances={first && { tasks: first.items.map(firstTask), total: first.total }}
      />
    </>
  );
}

export function Exits({ service: { frameworkId, lastExits } }: { service: Service }) {
  const columns: Column<Exit>[] = [
    { id: 'task', title: 'Task', value: (exit) => exit.taskId, cell: (exit) => <TaskLink frameworkId={frameworkId} {...exit} /> },
    { id: 'state', title: 'Status', value: (exit) => exit.state, cell: (exit) => <StatusBadge status={exit.state} /> },
    { id: 'cause', title: 'Cause', value: (exit) => shortenIds(exit.sentence) },
    { id: 'at', title: 'Exited', value: (exit) => exit.at, cell: (exit) => <Time iso={exit.at} /> },
    { id: 'actions', title: 'Actions', numeric: true, cell: (exit) => <OutputButton {...exit} /> },
  ];
  return (
    <>
      <ClientTable
        title="Exits"
        prefix="exits."
        columns={columns}
        rows={lastExits}
        rowKey={(exit) => exit.taskId}
        defaultSort="-at"
        empty="No task has exited unexpectedly."
      />
      <OutputPanel frameworkId={frameworkId} fallback={lastExits[0]} />
    </>
  );
}

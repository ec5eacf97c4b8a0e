/** The page of a task. Once the task has ended, the history adds to the master's live state or replaces it. */
import { useEffect, useRef, useState } from 'preact/hooks';
import {
  ActionButton,
  Card,
  ClientTable,
  type Column,
  DialogButton,
  Empty,
  Facts,
  Loaded,
  Notice,
  PageHeader,
  StatusBadge,
  type Tab,
  Tabs,
  Time,
  lazy,
} from '../components';
import { useIdentity, useRights, useTaskRights } from '../data/rights';
import { useData } from '../data/use-data';
import { formatTime, humanize, shortTaskId } from '../format';
import type { TaskDetail, TaskEvent, TaskRun } from '../schema';
import { workloadHref } from '../shell/links';
import { href, useQuery } from '../shell/router';
import { TaskUsage } from '../usage/task';
import { type Place, downloadOutputs, hasOutputs, taskPath } from './api';
import { code, describeReason, describeResources, pairs } from './facts';
import { historyHref } from './history';
import { useTaskRun } from './history-api';
import { KillButton, isActive } from './kill';
import { TaskRecord } from './record';
import { sandboxTabs } from './sandbox';
import { SignalDialog } from './signal';

const TaskTerminal = lazy(() => import('../terminal/view').then((module) => module.TaskTerminal));

export function TaskPage({ frameworkId, taskId }: { frameworkId: string; taskId: string }) {
  const result = useData<TaskDetail>(taskPath(frameworkId, taskId));
  const task = result.data;
  const knownAgent = useRef(useQuery('agent')[0]);
  knownAgent.current = task?.agentId ?? knownAgent.current;
  const active = task !== undefined && isActive(task);
  const record = useTaskRun(result.loading || active ? undefined : { frameworkId, taskId, agentId: knownAgent.current });
  const run = record.data;
  const agentId = run?.agentId ?? knownAgent.current;
  const place = { frameworkId, taskId, agentId };
  const status = task?.status ?? run?.end?.outcome;
  const may = useTaskRights(frameworkId, taskId);
  const { loading } = useIdentity({ framework: frameworkId, task: taskId });
  // The rights on a task cover only the live state. The master authorizes a recorded task by its role.
  const readsFiles = (useRights().may('readFiles') && run !== undefined) || may('readFiles');
  const liveTabs: Tab[] = [
    { id: 'events', title: 'Events', render: () => <Events events={task?.events ?? []} /> },
    {
      id: 'usage',
      title: 'Usage',
      render: () =>
        active ? <TaskUsage frameworkId={frameworkId} taskId={taskId} /> : <Empty>Usage is measured only while a task runs.</Empty>,
    },
  ];
  if (may('exec')) liveTabs.push({ id: 'terminal', title: 'Terminal', render: () => <TaskTerminal path={taskPath(frameworkId, taskId)} available={active} /> });
  const tabs = [...(readsFiles ? sandboxTabs(place) : []), ...(task ? liveTabs : [])];
  // After a failure the log comes first, so that its last lines are in view.
  const failed = status === 'failed';
  const facts = (
    <>
      {!task && (run || record.loading) ? null : agentId && result.error?.status === 404 ? (
        <Notice tone="info">The master has no record of this task. Its logs and files remain until the agent deletes the sandbox.</Notice>
      ) : (
        <Loaded result={result}>{(loaded) => <Details task={loaded} />}</Loaded>
      )}
      {run && <TaskRecord run={run} alone={!task} />}
    </>
  );
  return (
    <>
      <PageHeader
        title={shortTaskId(taskId)}
        parent={parentOf(task, run)}
        status={status && <StatusBadge status={status} />}
        description={task?.message || run?.end?.message}
      >
        {active && may('signal') && (
          <DialogButton text="Signal">{(close) => <SignalDialog frameworkId={frameworkId} taskId={taskId} onClose={close} />}</DialogButton>
        )}
        {active && <KillButton kind={task.kind} workload={task.workload} taskId={taskId} />}
        {readsFiles && !!run?.request.outputs.length && <OutputsButton place={place} archive={run.archive} />}
      </PageHeader>
      {!failed && facts}
      {agentId && !loading && tabs.length > 0 && <Tabs label="Task details" tabs={tabs} />}
      {failed && facts}
    </>
  );
}

/** Looks again when the task's files have moved to the archive. */
function OutputsButton({ place, archive }: { place: Place; archive?: string }) {
  const [saved, setSaved] = useState(false);
  useEffect(() => void hasOutputs(place).then(setSaved), [place.agentId, archive]);
  return saved ? <ActionButton label="Download outputs" run={() => downloadOutputs(place)} /> : null;
}

function parentOf(task?: TaskDetail, run?: TaskRun): [title: string, href: string] {
  if (task?.kind && task.workload) return [task.workload, workloadHref(task.kind, task.workload)];
  return run && !task ? [`History of ${run.workload.id}`, historyHref(run.workload.id)] : ['Tasks', '#/tasks'];
}

function Details({ task }: { task: TaskDetail }) {
  return (
    <div class="columns">
      <Card>
        <Facts
          items={[
            ['ID', code(task.id)],
            ['Agent', <a href={href(['agents', task.agentId])}>{task.hostname}</a>],
            [
              'Framework',
              [
                <a href={href(['frameworks', task.frameworkId])}>{task.framework}</a>,
                ', ',
                <a href={href(['roles', task.role])}>role {task.role}</a>,
              ],
            ],
            ['Executor', task.executorId],
            ['Started', task.startedAt && <Time iso={task.startedAt} />],
          ]}
        />
      </Card>
      <Card>
        <Facts
          items={[
            ['Command', code(task.command)],
            ['Image', code(task.image)],
            ['User', task.imageUser !== undefined && `${task.imageUser || "The image's default"}, with limited rights`],
            ['Resources', describeResources({ resources: task.resources, revocable: task.revocable })],
            ['Ports', task.ports?.replace(/\b(\d+)-\1\b/g, '$1').replace(/[[\]]/g, '')],
            ['Labels', pairs(task.labels)],
          ]}
        />
      </Card>
    </div>
  );
}

function describeEvent({ state, healthy, message }: TaskEvent): string {
  if (message) return message;
  if (state !== 'TASK_RUNNING') return `The task's status changed to ${humanize(state)}.`;
  return healthy === undefined ? 'The task is running.' : `The health check ${healthy ? 'passed' : 'failed'}.`;
}

function Events({ events }: { events: TaskEvent[] }) {
  const columns: Column<TaskEvent>[] = [
    {
      id: 'at',
      title: 'Time',
      value: (event) => events.indexOf(event),
      cell: (event) => [
        formatTime(event.at),
        <small>
          <Time iso={event.at} />
        </small>,
      ],
    },
    {
      id: 'state',
      title: 'Status',
      value: (event) => event.state,
      cell: (event) => <StatusBadge status={event.healthy === false && event.state === 'TASK_RUNNING' ? 'unhealthy' : event.state} />,
    },
    { id: 'message', title: 'Event', value: describeEvent },
    { id: 'reason', title: 'Details', value: (event) => [event.exit, describeReason(event.reason)].filter(Boolean).join(', ') },
  ];
  return (
    <ClientTable
      title="Events"
      prefix="events."
      columns={columns}
      rows={events}
      rowKey={(event) => events.indexOf(event)}
      defaultSort="-at"
      empty="No events are recorded."
    />
  );
}

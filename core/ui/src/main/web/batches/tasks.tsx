/** The tasks of a batch job or workflow. */
import { ActionButton, type Column, Empty, ServerTable, StatusBadge } from '../components';
import { withQuery } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { type Span, Timeline } from '../diagrams';
import { pairs } from '../editor/view';
import type { Batch, Result, TaskPage, TaskRow } from '../schema';
import { href } from '../shell/router';
import { LastFailure } from '../tasks/failure';
import { KillButton, isActive } from '../tasks/kill';
import { OutputButton, OutputPanel, TaskLink, taskHref } from '../tasks/output';
import { batchPath, retry } from './api';

const TIMELINE_TASKS_MAX = 25;

const nameOf = ({ step = 'Task', index }: Result): string => `${step} ${index}`;

/** The first task that has failed for good. */
export function BatchFailure({ id, frameworkId }: { id: string; frameworkId?: string }) {
  const task = useData<{ items: Result[] }>(withQuery(`${batchPath(id)}/tasks`, { status: 'failed', limit: 1 })).data?.items[0];
  return task ? <LastFailure frameworkId={frameworkId} {...task} cause={[task.step && `Step ${task.step}:`, task.sentence].join(' ')} /> : null;
}

export function BatchTasks({ job, frameworkId }: { job: Batch; frameworkId?: string }) {
  const mayChange = useRights().changesKind('batch');
  const actions = (task: Result) => {
    const jobId = job.steps?.find((step) => step.name === task.step)?.id ?? job.id;
    return (
      <>
        {task.state === 'live' && task.taskId && <KillButton small kind="batch" workload={jobId} taskId={task.taskId} />}
        {mayChange && task.state === 'failed' && (
          <ActionButton label={`Retry ${nameOf(task)}`} class="small" run={() => retry(jobId, { indices: `${task.index}-${task.index}` })}>
            Retry
          </ActionButton>
        )}{' '}
        <OutputButton {...task} />
      </>
    );
  };
  const columns: Column<Result>[] = [
    {
      id: 'index',
      title: 'Task',
      sortable: true,
      cell: (task) => [
        <TaskLink frameworkId={frameworkId} {...task}>
          {nameOf(task)}
        </TaskLink>,
        <small>{pairs(task.parameters)}</small>,
      ],
    },
    {
      id: 'status',
      title: 'Status',
      sortable: true,
      cell: (task) => <StatusBadge status={task.state === 'live' ? 'running' : task.state} />,
    },
    { id: 'result', title: 'Result', value: (task) => task.sentence ?? (task.exitCode === undefined ? '' : `Exit code ${task.exitCode}`) },
    { id: 'tries', title: 'Attempts', sortable: true, numeric: true, value: (task) => task.tries },
    { id: 'actions', title: 'Actions', numeric: true, cell: actions },
  ];
  return (
    <>
      <ServerTable title="Tasks" path={`${batchPath(job.id)}/tasks`} columns={columns} rowKey={nameOf} defaultSort="status" />
      <OutputPanel frameworkId={frameworkId} />
    </>
  );
}

const jobSpan = ({ id, name, state, startedAt, endedAt }: Batch): Span[] =>
  startedAt ? [{ lane: name ?? id, status: state, start: startedAt, end: endedAt, href: href(['batches', id]) }] : [];

function taskSpan(task: TaskRow): Span[] {
  const { id, status, startedAt, updatedAt } = task;
  const lane = `Task ${id.split('.')[2]}`.replace('Task slot', 'Slot '); // The ID is JOB.TAG.INDEX.LAUNCH or JOB.TAG.slotN.
  const end = isActive(task) ? undefined : updatedAt;
  return startedAt
    ? [{ lane, status: status === 'finished' ? 'succeeded' : status, start: startedAt, end, href: taskHref({ ...task, taskId: id }) }]
    : [];
}

/** The steps of a workflow, or a job with its most recent tasks. */
export function BatchTimeline({ job }: { job: Batch }) {
  const query = { kind: 'batch', workload: job.workflow ?? job.id, q: `${job.id}.`, limit: TIMELINE_TASKS_MAX };
  const tasks = useData<TaskPage>(job.steps ? undefined : withQuery('/moorage/v1/lists/tasks', query)).data?.items ?? [];
  const spans = [...(job.steps ?? [job]).flatMap(jobSpan), ...tasks.flatMap(taskSpan)]
    .filter(({ start }) => Date.parse(start) >= Date.parse(job.createdAt)) // An earlier job may have had this ID.
    .sort((a, b) => Date.parse(a.start) - Date.parse(b.start));
  return (
    <>
      {spans.length === 0 ? <Empty>No start time has been recorded yet.</Empty> : <Timeline spans={spans} />}
      {tasks.length === TIMELINE_TASKS_MAX && <p class="muted">Showing the {TIMELINE_TASKS_MAX} most recent tasks.</p>}
    </>
  );
}

/** The recent runs of a cron job, as a timeline and a table. */
import { ClientTable, type Column, StatusBadge, Time } from '../components';
import { type Span, Timeline } from '../diagrams';
import { formatDuration, formatTime, humanize, plural } from '../format';
import { href } from '../shell/router';
import { LastFailure } from '../tasks/failure';
import { KillButton } from '../tasks/kill';
import { OutputButton, OutputPanel, TaskLink, taskHref } from '../tasks/output';
import type { CronJob, Run } from './api';

const NOT_FAILED = ['succeeded', 'killed'];

const statusOf = (run: Run): string => (run.missed ? 'missed' : humanize(run.outcome ?? 'running'));
const dueOf = (run: Run): string => run.due ?? run.first ?? '';
const startOf = (run: Run): string => run.startedAt ?? run.stagedAt ?? run.endedAt ?? dueOf(run);
const secondsOf = ({ startedAt, endedAt }: Run): number =>
  startedAt && endedAt ? Math.max(0, Date.parse(endedAt) - Date.parse(startedAt)) / 1000 : 0;
const batchHref = ({ batchJob }: Run): string | undefined => batchJob && href(['batches', batchJob]);

function resultOf({ exit, count = 1, message }: Run): string | undefined {
  if (exit?.code !== undefined) return `Exit code ${exit.code}`;
  if (exit?.signal !== undefined) return `Signal ${exit.signal}`;
  if (exit?.outOfMemory) return 'Out of memory';
  return count > 1 ? `${plural(count, 'run')}: ${message}` : message;
}

/** Shown while the latest run to end is a failure. */
export function RunFailure({ job: { frameworkId, history } }: { job: CronJob }) {
  const run = history.find(({ outcome }) => outcome);
  if (!run || run.batchJob || NOT_FAILED.includes(statusOf(run))) return null;
  return <LastFailure frameworkId={frameworkId} {...run} cause={`Run of ${formatTime(dueOf(run))}: ${run.message || resultOf(run) || statusOf(run)}`} />;
}

export function Runs({ job: { name, frameworkId, running, history, active } }: { job: CronJob }) {
  const runs = [...running].reverse().concat(history);
  const span = (run: Run): Span => ({
    lane: statusOf(run),
    status: statusOf(run),
    start: startOf(run),
    end: run.endedAt ?? run.last,
    href: batchHref(run) ?? taskHref({ frameworkId, ...run }),
  });
  const columns: Column<Run>[] = [
    {
      id: 'due',
      title: 'Scheduled for',
      value: (run) => `${dueOf(run)} ${formatTime(dueOf(run))}`,
      cell: (run) =>
        run.batchJob ? (
          <a href={batchHref(run)}>{formatTime(dueOf(run))}</a>
        ) : (
          <TaskLink frameworkId={frameworkId} {...run}>
            {formatTime(dueOf(run))}
          </TaskLink>
        ),
    },
    { id: 'status', title: 'Status', value: statusOf, cell: (run) => <StatusBadge status={statusOf(run)} /> },
    { id: 'result', title: 'Result', value: resultOf },
    { id: 'started', title: 'Started', value: startOf, cell: (run) => !run.missed && <Time iso={startOf(run)} /> },
    { id: 'duration', title: 'Duration', numeric: true, value: secondsOf, cell: (run) => run.startedAt && formatDuration(secondsOf(run)) },
    { id: 'attempt', title: 'Attempt', numeric: true, value: ({ attempt }) => (attempt === undefined ? undefined : attempt + 1) },
    {
      id: 'host',
      title: runs.some((run) => run.batchJob) ? 'Batch job' : 'Agent',
      value: (run) => run.batchJob ?? run.host,
      cell: (run) => (run.agentId ? <a href={href(['agents', run.agentId])}>{run.host}</a> : run.batchJob && <a href={batchHref(run)}>{run.batchJob}</a>),
    },
    {
      id: 'actions',
      title: 'Actions',
      numeric: true,
      cell: (run) => (
        <>
          <OutputButton {...run} /> {run.taskId && !run.outcome && <KillButton small kind="cron" workload={name} taskId={run.taskId} />}
        </>
      ),
    },
  ];
  return (
    <>
      <Timeline spans={runs.map(span).sort((a, b) => b.lane.localeCompare(a.lane))} />
      <ClientTable
        title="Runs"
        columns={columns}
        rows={runs}
        rowKey={(run) => run.taskId ?? runs.indexOf(run)}
        defaultSort="-started"
        empty="This job has not run yet."
      >
        {active > running.length && <a href={href(['tasks'], { q: name })}>All {plural(active, 'active task')}</a>}
      </ClientTable>
      <OutputPanel frameworkId={frameworkId} fallback={runs.find((run) => run.taskId)} />
    </>
  );
}

/** The jobs of the cron framework: when each runs next, how its runs ended, and what can be done about it. */
import { useState } from 'preact/hooks';
import { lasting, moment, until } from './amounts';
import { type HistoryEntry, type Job, type JobLine, jobActions, jobPath } from './api';
import { Explain } from './explain';
import { BackfillForm, ParametersForm } from './job-forms';
import { useAnswer } from './live';
import { Badge, type Deed, Moment, Outcome, Table, type Tone, confirm, useDeed, useNow } from './pieces';
import { allResources } from './requests';
import { Sandbox } from './sandbox';

/** What the page draws at most. */
const ROWS_MAX = 500;
/** Of ended runs at first, so that the output below them is in sight. */
const RUNS_SHOWN = 8;
const EXPLAIN = 'moorage.explain';

/** Whether its slots make it run. */
type Schedule = 'on' | 'suspended' | 'finished';

function scheduleOf(job: { disabled: boolean; [EXPLAIN]: { finished: boolean } }): Schedule {
  if (job[EXPLAIN].finished) return 'finished';
  return job.disabled ? 'suspended' : 'on';
}

function jobState(schedule: Schedule, running: number, queued: boolean): { word: string; tone: Tone } {
  if (running > 0) return { word: `${running} running${schedule === 'suspended' ? ', suspended' : ''}`, tone: 'good' };
  if (queued) return { word: 'waiting', tone: 'busy' };
  return { word: schedule === 'on' ? 'idle' : schedule, tone: 'calm' };
}

const OUTCOMES: Record<string, Tone> = { SUCCEEDED: 'good', KILLED: 'calm' };

function Ending({ entry }: { entry: HistoryEntry }) {
  const word = entry.outcome?.toLowerCase().replace('_', ' ') ?? 'missed';
  return <Badge word={word} tone={OUTCOMES[entry.outcome ?? ''] ?? 'bad'} />;
}

function exitOf({ exit }: HistoryEntry): string {
  if (exit?.code !== undefined) return `code ${exit.code}`;
  if (exit?.signal !== undefined) return `signal ${exit.signal}`;
  return exit?.outOfMemory ? 'out of memory' : 'unknown';
}

export function JobsPage() {
  const now = useNow();
  const deed = useDeed();
  const { value, problem } = useAnswer<{ jobs: JobLine[] }>(`/v1/scheduler/jobs/summary?embed=${EXPLAIN}&limit=${ROWS_MAX + 1}`);
  const jobs = value?.jobs ?? [];
  return (
    <>
      <h1>Jobs</h1>
      <Outcome deed={deed} />
      {problem && <p class="note bad">The cron framework is unavailable: {problem}</p>}
      <Table title="Jobs" head={['Job', 'State', 'Last run', 'Next', 'Schedule', 'Actions']}>
        {jobs.slice(0, ROWS_MAX).map((job) => (
          <Line key={job.name} job={job} deed={deed} now={now} />
        ))}
      </Table>
      {jobs.length > ROWS_MAX && <p class="dim">Showing the first {ROWS_MAX}. “moor jobs” prints the full list.</p>}
      {value && jobs.length === 0 && <p class="empty">No cron jobs yet. Create one with “moor run examples/nightly.json”.</p>}
    </>
  );
}

function Line({ job, deed, now }: { job: JobLine; deed: Deed; now: number }) {
  const { nextSlots, last } = job[EXPLAIN];
  const running = Number(/^(\d+) running$/.exec(job.state)?.[1] ?? 0);
  const lastAt = last && (last.endedAt ?? last.first);
  return (
    <tr>
      <th scope="row">
        <a href={`#/jobs/${encodeURIComponent(job.name)}`}>{job.name}</a>
      </th>
      <td>
        <Badge {...jobState(scheduleOf(job), running, job.state === 'queued')} />
      </td>
      <td class="number">
        {last ? <Ending entry={last} /> : <span class="dim">none yet</span>} {lastAt && <Moment iso={lastAt} now={now} />}
      </td>
      <td class="number">{nextSlots[0] && <Moment iso={nextSlots[0]} now={now} />}</td>
      <td class="number">{job.parents.length > 0 ? `after ${job.parents.join(', ')}` : <code>{job.schedule}</code>}</td>
      <td>
        <div class="row">
          <Steering name={job.name} schedule={scheduleOf(job)} deed={deed} />
        </div>
      </td>
    </tr>
  );
}

/** Run now, suspend, resume. */
function Steering({ name, schedule, deed }: { name: string; schedule: Schedule; deed: Deed }) {
  const button = (word: string, title: string, act: () => Promise<unknown>) => (
    <button type="button" disabled={deed.busy} aria-label={title} onClick={() => deed.run(title, act)}>
      {word}
    </button>
  );
  return (
    <>
      {button('Run now', `Run ${name} now`, () => jobActions.runNow(name))}
      {schedule === 'on' && button('Suspend', `Suspend ${name}`, () => jobActions.suspend(name))}
      {schedule === 'suspended' && button('Resume', `Resume ${name}`, () => jobActions.resume(name))}
    </>
  );
}

interface Chosen {
  taskId: string;
  agentId: string;
}

export function JobPage({ name }: { name: string }) {
  const now = useNow();
  const deed = useDeed();
  const [chosen, setChosen] = useState<Chosen>();
  const { value: job, problem } = useAnswer<Job>(`${jobPath(name)}?embed=${EXPLAIN}`);
  if (!job) {
    return (
      <>
        <h1>{name}</h1>
        <Outcome deed={deed} />
        <p class="empty">{problem ?? 'Loading…'}</p>
        <a href="#/jobs">All jobs</a>
      </>
    );
  }
  const { frameworkId, sentences, nextSlots, running, history, backfills = [] } = job[EXPLAIN];
  const newest = running[running.length - 1] ?? history.find((entry) => entry.taskId);
  const shown = chosen ?? (newest?.taskId && newest.agentId ? { taskId: newest.taskId, agentId: newest.agentId } : undefined);
  return (
    <>
      <div class="row">
        <h1>{job.name}</h1>
        <Badge {...jobState(scheduleOf(job), running.length, false)} />
      </div>
      {job.description && <p class="dim">{job.description}</p>}
      <ul class="plain">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      <div class="row controls">
        <Steering name={name} schedule={scheduleOf(job)} deed={deed} />
        <Explain plugin="cron" id={name} />
        {backfills.length > 0 && (
          <button type="button" disabled={deed.busy} onClick={() => deed.run('Cancel backfill', () => jobActions.cancelBackfill(name))}>
            Cancel backfill
          </button>
        )}
        {running.length > 0 && (
          <button type="button" class="danger" disabled={deed.busy} onClick={() => deed.run('Stop', () => jobActions.kill(name))}>
            Stop running tasks
          </button>
        )}
        <button
          type="button"
          class="danger"
          disabled={deed.busy}
          onClick={() =>
            confirm({
              title: `Remove ${name}?`,
              text: 'Running tasks will be killed, and the job and its history will be deleted.',
              yes: 'Remove job',
              then: () => deed.run('Remove', () => jobActions.remove(name)),
            })
          }
        >
          Remove
        </button>
      </div>
      <ParametersForm name={name} deed={deed} />
      {!job.parents && <BackfillForm name={name} deed={deed} />}
      <Outcome deed={deed} />
      <h2 id="next">Next</h2>
      {nextSlots.length > 0 ? (
        <ol class="plain" aria-labelledby="next">
          {nextSlots.map((slot) => (
            <li key={slot}>
              <time dateTime={slot}>{moment(slot)}</time> <span class="dim">{until(slot, now)}</span>
            </li>
          ))}
        </ol>
      ) : (
        <p class="empty">{job.parents ? `Runs after ${job.parents.join(' and ')}.` : 'No upcoming runs.'}</p>
      )}
      <h2>Runs</h2>
      <Runs job={job} shown={shown?.taskId} show={setChosen} now={now} />
      {shown && frameworkId && <Sandbox key={shown.taskId} place={{ frameworkId, ...shown }} />}
      <h2>Definition</h2>
      <Definition job={job} />
    </>
  );
}

interface RunsProps {
  job: Job;
  shown: string | undefined;
  show: (run: Chosen) => void;
  now: number;
}

function Runs({ job, shown, show, now }: RunsProps) {
  const [all, setAll] = useState(false);
  const { running, history } = job[EXPLAIN];
  if (running.length + history.length === 0) {
    return <p class="empty">This job has not run yet.</p>;
  }
  const output = (run: { taskId?: string; agentId?: string; due?: string }) =>
    run.taskId &&
    run.agentId && (
      <button
        type="button"
        class="link"
        title={run.taskId}
        aria-pressed={run.taskId === shown}
        aria-label={`Output of ${run.taskId}`}
        onClick={() => show({ taskId: run.taskId!, agentId: run.agentId! })}
      >
        Output
      </button>
    );
  const rowClass = (taskId: string | undefined) => (taskId !== undefined && taskId === shown ? 'chosen' : '');
  return (
    <>
      <Table title="Runs of this job" head={['Due', 'Result', 'Exit', 'Duration', 'Attempt', 'Host', 'Output']}>
        {running.map((run) => (
          <tr key={run.taskId} class={rowClass(run.taskId)}>
            <th scope="row">{moment(run.due)}</th>
            <td>
              <Badge word="running" tone="good" />
            </td>
            <td />
            <td />
            <td class="number">{run.attempt + 1}</td>
            <td>{run.host}</td>
            <td>{output(run)}</td>
          </tr>
        ))}
        {history.slice(0, all ? history.length : RUNS_SHOWN).map((entry) => (
          <tr key={entry.taskId ?? entry.first} class={rowClass(entry.taskId)}>
            <th scope="row">
              {moment(entry.due ?? entry.first ?? '')}
              {entry.endedAt && (
                <small>
                  ended <Moment iso={entry.endedAt} now={now} />
                </small>
              )}
            </th>
            <td>
              <Ending entry={entry} />
            </td>
            {entry.missed ? (
              <td colSpan={5}>
                {entry.count === 1 ? '' : `${entry.count} slots: `}
                {entry.message}
              </td>
            ) : (
              <>
                <td class="number">{exitOf(entry)}</td>
                <td class="number">{tookOf(entry)}</td>
                <td class="number">{(entry.attempt ?? 0) + 1}</td>
                <td>{entry.host}</td>
                <td>{output(entry)}</td>
              </>
            )}
          </tr>
        ))}
      </Table>
      {!all && history.length > RUNS_SHOWN && (
        <button type="button" onClick={() => setAll(true)}>
          Show all {history.length}
        </button>
      )}
    </>
  );
}

function tookOf({ startedAt, endedAt }: HistoryEntry): string {
  return startedAt && endedAt ? lasting(Math.max(0, Date.parse(endedAt) - Date.parse(startedAt)) / 1000) : '';
}

function Definition({ job }: { job: Job }) {
  return (
    <dl class="card" data-testid="definition">
      <dt>Command</dt>
      <dd>
        <code>{job.command}</code>
      </dd>
      {job.schedule !== undefined && (
        <>
          <dt>Schedule</dt>
          <dd>
            <code>{job.schedule}</code> {job.scheduleTimeZone && `in ${job.scheduleTimeZone}`}
          </dd>
          <dt>Missed runs</dt>
          <dd>{job.missedRuns ?? 'skip'}</dd>
        </>
      )}
      {job.parents && (
        <>
          <dt>Runs after</dt>
          <dd>{job.parents.join(', ')}</dd>
        </>
      )}
      <dt>Overlap</dt>
      <dd>{job.overlap ?? (job.concurrent ? 'allow' : 'forbid')}</dd>
      <dt>Unreachable agent</dt>
      <dd>
        wait {lasting(job.unreachableTimeoutSeconds ?? 600)}, then {job.retryUnreachable ? 'retry' : 'give up'}
      </dd>
      {job.webhook && (
        <>
          <dt>Webhook</dt>
          <dd>
            {job.webhook.events.join(', ')} to {job.webhook.url.split('/')[2]}
          </dd>
        </>
      )}
      <dt>Per run</dt>
      <dd>
        {allResources(job)}, {job.retries === 0 ? '1 attempt' : `up to ${job.retries + 1} attempts`}
      </dd>
    </dl>
  );
}

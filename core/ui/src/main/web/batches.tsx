/** The jobs of the batch framework: how far each is, what failed, and what can be done about it. */
import { useState } from 'preact/hooks';
import { lasting, moment, whole } from './amounts';
import { type Batch, type BatchStep, type Result, type WholeBatch, batchActions, batchPath } from './api';
import { Explain } from './explain';
import { useAnswer } from './live';
import { Badge, type Deed, Moment, Outcome, Table, type Tone, confirm, useDeed, useNow } from './pieces';
import { allResources } from './requests';
import { Sandbox } from './sandbox';

/** What the page draws at most of tasks. */
const RESULTS_MAX = 100;

const TONES: Record<string, Tone> = { succeeded: 'good', failed: 'bad', running: 'busy', live: 'busy' };

const ended = (batch: Batch): number => batch.succeeded + batch.failed + (batch.skipped ?? 0);

/** Words beside colours: what the bar shows is said below it. */
function Progress({ batch }: { batch: Batch }) {
  const width = (tasks: number) => ({ width: `${(100 * tasks) / Math.max(1, batch.tasks)}%` });
  const said = `${whole(ended(batch))} of ${whole(batch.tasks)} done`;
  const parts = [
    said,
    batch.failed > 0 ? `${whole(batch.failed)} failed` : '',
    batch.skipped ? `${whole(batch.skipped)} skipped` : '',
    batch.live > 0 ? `${whole(batch.live)} active` : '',
    batch.secondsLeft === undefined ? '' : `about ${lasting(batch.secondsLeft)} left`,
  ];
  return (
    <>
      <div
        class="bar"
        role="progressbar"
        aria-label={`Progress of ${batch.id}`}
        aria-valuemin={0}
        aria-valuemax={batch.tasks}
        aria-valuenow={ended(batch)}
        aria-valuetext={said}
      >
        <span class="succeeded" style={width(batch.succeeded)} />
        <span class="failed" style={width(batch.failed)} />
        <span class="offered" style={width(batch.live)} />
      </div>
      {parts.filter((part) => part).join(', ')}
    </>
  );
}

function Steering({ batch, deed }: { batch: Batch; deed: Deed }) {
  const over = batch.endedAt !== undefined;
  const verb = over ? 'Remove' : 'Cancel';
  return (
    <>
      {batch.failed > 0 && (
        <button
          type="button"
          disabled={deed.busy}
          aria-label={`Retry failed tasks of ${batch.id}`}
          onClick={() => deed.run(`Retry failed tasks of ${batch.id}`, () => batchActions.retry(batch.id))}
        >
          Retry failed
        </button>
      )}
      <button
        type="button"
        class="danger"
        disabled={deed.busy || batch.state === 'removing' || batch.workflow !== undefined}
        aria-label={`${verb} ${batch.id}`}
        onClick={() =>
          confirm({
            title: `${verb} ${batch.id}?`,
            text: `${over ? '' : 'Running tasks will be killed. '}The job and its results will be deleted.`,
            yes: `${verb} batch`,
            then: () => deed.run(`${verb} ${batch.id}`, () => batchActions.cancel(batch.id)),
          })
        }
      >
        {verb}
      </button>
    </>
  );
}

export function BatchesPage() {
  const now = useNow();
  const deed = useDeed();
  const { value, problem } = useAnswer<{ jobs: Batch[] }>('/moorage/v1/batch');
  return (
    <>
      <h1>Batches</h1>
      <Outcome deed={deed} />
      {problem && <p class="note bad">The batch framework is unavailable: {problem}</p>}
      <Table title="Batches" head={['Batch', 'State', 'Progress', 'Created', 'Actions']}>
        {(value?.jobs ?? []).map((batch) => (
          <tr key={batch.id}>
            <th scope="row">
              <a href={`#/batches/${encodeURIComponent(batch.id)}`}>{batch.id}</a>
            </th>
            <td>
              <Badge word={batch.state} tone={TONES[batch.state] ?? 'calm'} />
            </td>
            <td class="progress">
              <Progress batch={batch} />
            </td>
            <td class="number">
              <Moment iso={batch.createdAt} now={now} />
            </td>
            <td>
              <div class="row">
                <Steering batch={batch} deed={deed} />
              </div>
            </td>
          </tr>
        ))}
      </Table>
      {value?.jobs.length === 0 && <p class="empty">No batch jobs yet. Try “moor run examples/sweep.json”, which runs 100 tasks.</p>}
    </>
  );
}

export function BatchPage({ id }: { id: string }) {
  const deed = useDeed();
  const { value: batch, problem } = useAnswer<WholeBatch>(batchPath(id));
  if (!batch) {
    return (
      <>
        <h1>{id}</h1>
        <Outcome deed={deed} />
        <p class="empty">{problem ?? 'Loading…'}</p>
        <a href="#/batches">All batches</a>
      </>
    );
  }
  return (
    <>
      <div class="row">
        <h1>{batch.id}</h1>
        <Badge word={batch.state} tone={TONES[batch.state] ?? 'calm'} />
        {batch.workflow && <a href={`#/batches/${encodeURIComponent(batch.workflow)}`}>Workflow {batch.workflow}</a>}
      </div>
      <div class="card" data-testid="progress">
        <Progress batch={batch} />
        {batch.tasksPerSecond !== undefined && batch.tasksPerSecond > 0 && <>, {whole(batch.tasksPerSecond)} per second</>}
        {batch.endedAt && <>, finished {moment(batch.endedAt)}</>}
      </div>
      {batch.why.length > 0 && (
        <div class="why" data-testid="why">
          {batch.why.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
        </div>
      )}
      <div class="row controls">
        <Steering batch={batch} deed={deed} />
        <Explain plugin="batch" id={batch.id} />
      </div>
      <Outcome deed={deed} />
      <h2>{batch.steps ? 'Steps' : 'Tasks'}</h2>
      {batch.steps ? <Steps id={batch.id} steps={batch.steps} deed={deed} /> : <Results key={batch.id} batch={batch} />}
      <h2>Definition</h2>
      {!batch.steps && <p>Per task: {allResources(batch.definition)}</p>}
      <pre class="card" data-testid="definition">
        {JSON.stringify(batch.definition, null, 2)}
      </pre>
    </>
  );
}

const condition = (step: BatchStep): string =>
  [
    step.after && `${step.after.join(' and ')} succeeded`,
    step.afterFailure && `${step.afterFailure.join(' or ')} failed`,
    step.afterAlways && `${step.afterAlways.join(' and ')} finished`,
  ]
    .filter((part) => part)
    .join('; ');

function Steps({ id, steps, deed }: { id: string; steps: BatchStep[]; deed: Deed }) {
  const rerun = (step: string) =>
    confirm({
      title: `Rerun from ${step}?`,
      text: 'This step and all steps that depend on it will run again.',
      yes: 'Rerun steps',
      then: () => deed.run(`Rerun from ${step}`, () => batchActions.retryFrom(id, step)),
    });
  return (
    <Table title="Steps of this workflow" head={['Step', 'State', 'Progress', 'Runs after', 'Outputs', 'Actions']}>
      {steps.map((step) => (
        <tr key={step.id}>
          <th scope="row">
            <a href={`#/batches/${encodeURIComponent(step.id)}`}>{step.name}</a>
          </th>
          <td>
            <Badge word={step.state} tone={TONES[step.state] ?? 'calm'} />
          </td>
          <td class="progress">
            <Progress batch={step} />
          </td>
          <td>{condition(step)}</td>
          <td>{step.outputs?.join(', ')}</td>
          <td>
            {(step.state === 'succeeded' || step.state === 'failed') && (
              <button type="button" disabled={deed.busy} aria-label={`Rerun from ${step.name}`} onClick={() => rerun(step.name)}>
                Rerun
              </button>
            )}
          </td>
        </tr>
      ))}
    </Table>
  );
}

const KINDS = [
  ['failed', 'Failed'],
  ['live', 'Active'],
  ['succeeded', 'Succeeded'],
  ['waiting', 'Waiting'],
] as const;

function Results({ batch }: { batch: WholeBatch }) {
  const [kind, setKind] = useState<string>(batch.failed > 0 ? 'failed' : batch.live > 0 ? 'live' : 'succeeded');
  const [chosen, setChosen] = useState<Result>();
  const { value, problem } = useAnswer<{ results: Result[]; next?: number }>(
    `${batchPath(batch.id)}/results?state=${kind}&limit=${RESULTS_MAX}`,
  );
  const { frameworkId } = batch;
  return (
    <>
      <div class="row" role="group" aria-label="Filter tasks">
        {KINDS.map(([name, title]) => (
          <button key={name} type="button" aria-pressed={kind === name} onClick={() => setKind(name)}>
            {title}
          </button>
        ))}
      </div>
      {problem && <p class="note bad">{problem}</p>}
      <Table title="Tasks of this batch" head={['Index', 'State', 'Result', 'Attempts', 'Output']}>
        {(value?.results ?? []).map((result) => (
          <tr key={result.index} class={result.taskId !== undefined && result.taskId === chosen?.taskId ? 'chosen' : ''}>
            <th scope="row">
              {result.index}
              <span class="dim">{Object.entries(result.parameters ?? {}).map(([name, text]) => ` ${name}=${text}`)}</span>
            </th>
            <td>
              <Badge word={result.state === 'live' ? 'active' : result.state} tone={TONES[result.state] ?? 'calm'} />
            </td>
            <td>{result.sentence ?? (result.exitCode === undefined ? '' : `exit code ${result.exitCode}`)}</td>
            <td class="number">{result.tries}</td>
            <td>
              {result.taskId && result.agentId && (
                <button
                  type="button"
                  class="link"
                  title={result.taskId}
                  aria-label={`Output of task ${result.index}`}
                  aria-pressed={result.taskId === chosen?.taskId}
                  onClick={() => setChosen(result)}
                >
                  Output
                </button>
              )}
            </td>
          </tr>
        ))}
      </Table>
      {value?.results.length === 0 && <p class="empty">No tasks in this state.</p>}
      {value?.next !== undefined && (
        <p class="dim">
          Showing the first {RESULTS_MAX}. “moor batch results {batch.id}” prints the full list.
        </p>
      )}
      {frameworkId && chosen?.taskId && chosen.agentId && (
        <Sandbox key={chosen.taskId} place={{ frameworkId, taskId: chosen.taskId, agentId: chosen.agentId }} />
      )}
    </>
  );
}

/** The page of a batch job, a workflow or one of its steps. */
import { ActionButton, Card, Loaded, MayChange, PageHeader, StatusBadge, type Tab, Tabs, Time } from '../components';
import { call } from '../data/http';
import { useData } from '../data/use-data';
import { KINDS } from '../editor/definitions';
import { DefinitionView } from '../editor/view';
import { Explain } from '../frameworks/explain';
import type { Batch, BatchStatus } from '../schema';
import { href, navigate } from '../shell/router';
import { logSearchTab } from '../logs/search';
import { pastTasksTab } from '../tasks/history';
import { UsagePlots } from '../usage/plots';
import { Reasons, useCauses } from '../workloads/status';
import { batchPath, retry } from './api';
import { batchFacts } from './facts';
import { Progress } from './progress';
import { Dependencies, Steps } from './steps';
import { BatchFailure, BatchTasks, BatchTimeline } from './tasks';

export function BatchPage({ id }: { id: string }) {
  const result = useData<BatchStatus>(`${batchPath(id)}/status`);
  const job = result.data?.job;
  const { blocked, lines, notes } = useCauses('batch', id);
  return (
    <>
      <PageHeader
        title={id}
        parent={job?.workflow ? [`Workflow ${job.workflow}`, href(['batches', job.workflow])] : KINDS.batch.list}
        status={job && <StatusBadge status={job.state} />}
        description={
          job && [
            job.steps ? 'Workflow' : 'Batch job',
            ' · submitted ',
            <Time iso={job.createdAt} />,
            job.endedAt && ' · finished ',
            <Time iso={job.endedAt} />,
          ]
        }
      >
        {job && (
          <MayChange kind="batch">
            <Controls job={job} />
          </MayChange>
        )}
      </PageHeader>
      <Loaded result={result}>
        {(status) => (
          <>
            {status.job.failed > 0 && <BatchFailure id={id} frameworkId={status.frameworkId} />}
            <Card title="Progress">
              <Progress job={status.job} />
            </Card>
            <Reasons tone="warn" sentences={notes} />
            <Reasons tone={status.job.live > 0 ? 'info' : 'warn'} sentences={blocked ? lines : status.why}>
              <Explain plugin="batch" id={id} />
            </Reasons>
            <Tabs label="Job details" tabs={tabs(status)} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Controls({ job: { id, state, failed, endedAt, workflow, steps } }: { job: Batch }) {
  const verb = endedAt ? 'Remove' : 'Cancel';
  const text = `${endedAt ? '' : 'Running tasks will be killed. '}The job and its results will be deleted.`;
  return (
    <>
      {failed > 0 && <ActionButton label="Retry failed tasks" class="primary" run={() => retry(id, { failed: true })} />}
      {(steps || workflow) && state !== 'succeeded' && state !== 'removing' && (
        <a class="button" href={href(['batches', workflow ?? id, 'edit'])}>
          Correct steps
        </a>
      )}
      <a class="button" href={href(['create'], { kind: 'batch', from: workflow ?? id })}>
        Edit a copy
      </a>
      {!workflow && state !== 'removing' && (
        <ActionButton
          label={verb}
          class="danger"
          question={{ title: `${verb} ${id}?`, text, action: `${verb} job` }}
          run={() => call('DELETE', batchPath(id)).then(() => navigate(['batches']))}
        />
      )}
    </>
  );
}

function tabs(status: BatchStatus): Tab[] {
  const { job, frameworkId, upstream, downstream } = status;
  const { id, steps } = job;
  return [
    ...(steps ? [{ id: 'steps', title: 'Steps', count: steps.length, render: () => <Steps workflow={id} steps={steps} /> }] : []),
    { id: 'tasks', title: 'Tasks', count: job.tasks, render: () => <BatchTasks job={job} frameworkId={frameworkId} /> },
    pastTasksTab('batch', id),
    logSearchTab('batch', id),
    { id: 'timeline', title: 'Timeline', render: () => <BatchTimeline job={job} /> },
    ...(upstream.length + downstream.length > 0
      ? [{ id: 'dependencies', title: 'Dependencies', render: () => <Dependencies {...status} /> }]
      : []),
    { id: 'usage', title: 'Usage', render: () => <UsagePlots kind="batch" workload={id} /> },
    { id: 'definition', title: 'Definition', render: () => <DefinitionView key={job.createdAt} kind="batch" id={id} step={!!job.workflow} facts={batchFacts} /> },
  ];
}

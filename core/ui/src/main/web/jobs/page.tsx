/** The page of a cron job. */
import { Card, Empty, type Fact, Facts, Loaded, MayChange, PageHeader, type Tab, Tabs } from '../components';
import { withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { Graph } from '../diagrams';
import { KINDS, type Stored } from '../editor/definitions';
import { type Described, describedPath } from '../editor/native';
import { workFacts } from '../editor/native-facts';
import { DefinitionView, type Requested, code, describeResources } from '../editor/view';
import { formatDuration, formatNumber } from '../format';
import { href } from '../shell/router';
import { logSearchTab } from '../logs/search';
import { pastTasksTab } from '../tasks/history';
import { UsagePlots } from '../usage/plots';
import { Reasons, WorkloadStatus, useCauses } from '../workloads/status';
import { type CronJob, type RelatedJob, jobPath } from './api';
import { ActivityControls, JobControls } from './controls';
import { NextRuns } from './next-runs';
import { RunFailure, Runs } from './runs';

interface JobDefinition extends Requested {
  command: string;
  description: string;
  schedule?: string;
  scheduleTimeZone?: string;
  parents?: string[];
  retries: number;
  concurrent: boolean;
  overlap?: string;
  missedRuns?: string;
  unreachableTimeoutSeconds?: number;
  retryUnreachable?: boolean;
  webhook?: { url: string; events: string[] };
}

export function JobPage({ name }: { name: string }) {
  const result = useData<CronJob>(jobPath('status', name));
  const { blocked, lines, notes } = useCauses('cron', name);
  // The revision in the path makes it load again after a change.
  const definitionPath = result.data && withQuery(jobPath('definition', name), { revision: result.data.revision });
  const definition = useData<Stored<JobDefinition>>(definitionPath, { intervalMillis: Infinity, keepPrevious: true }).data?.definition;
  const describedAt = result.data && withQuery(describedPath('cron', name), { revision: result.data.revision });
  const described = useData<Described>(describedAt, { intervalMillis: Infinity, keepPrevious: true }).data;
  const facts = described?.converted === false ? workFacts(described.complete) : definition && mainFacts(definition);
  return (
    <>
      <PageHeader
        title={name}
        parent={KINDS.cron.list}
        status={<WorkloadStatus kind="cron" id={name} />}
        description={definition?.description}
      >
        {result.data && (
          <MayChange kind="cron">
            <JobControls job={result.data} />
          </MayChange>
        )}
      </PageHeader>
      <Loaded result={result}>
        {(job) => (
          <>
            <Reasons tone="warn" sentences={notes} />
            <Reasons tone={blocked || job.queued > 0 ? 'warn' : 'info'} sentences={blocked ? lines : job.sentences.slice(job.nextSlots.length > 0 ? 1 : 0)}>
              <ActivityControls job={job} />
            </Reasons>
            <RunFailure job={job} />
            <div class="columns">
              <Card title="Overview">
                <Facts
                  items={[
                    ...(facts ?? []),
                    ['Results', `${formatNumber(job.successCount)} succeeded, ${formatNumber(job.errorCount)} failed`],
                  ]}
                />
              </Card>
              {job.scheduled && <NextRuns slots={job.nextSlots} />}
            </div>
            <Tabs label="Job details" tabs={tabs(job)} />
          </>
        )}
      </Loaded>
    </>
  );
}

const tabs = (job: CronJob): Tab[] => [
  { id: 'runs', title: 'Runs', render: () => <Runs job={job} /> },
  pastTasksTab('cron', job.name),
  logSearchTab('cron', job.name),
  { id: 'dependencies', title: 'Dependencies', render: () => <Dependencies job={job} /> },
  { id: 'usage', title: 'Usage', render: () => <UsagePlots kind="cron" workload={job.name} /> },
  {
    id: 'definition',
    title: 'Definition',
    render: () => <DefinitionView key={job.revision} kind="cron" id={job.name} facts={policyFacts} />,
  },
];

const mainFacts = (job: JobDefinition): Fact[] => [
  ['Schedule', job.schedule && [code(job.schedule), job.scheduleTimeZone && ` in ${job.scheduleTimeZone}`]],
  ['Runs after', job.parents?.join(', ')],
  ['Command', code(job.command)],
  ['Per run', describeResources(job)],
];

const policyFacts = (job: JobDefinition): Fact[] => [
  ['Retries', job.retries],
  ['Missed runs', job.schedule && (job.missedRuns ?? 'skip')],
  ['Overlapping runs', job.overlap ?? (job.concurrent ? 'allow' : 'forbid')],
  ['Unreachable agent', `wait ${formatDuration(job.unreachableTimeoutSeconds ?? 600)}, then ${job.retryUnreachable ? 'retry' : 'give up'}`],
  ['Webhook', job.webhook && `${job.webhook.events.join(', ')} to ${job.webhook.url.split('/')[2]}`],
];

function nodeStatus({ state, status }: RelatedJob): string {
  if (state !== 'idle') return state === 'queued' ? 'waiting' : 'running';
  return { fresh: 'not run yet', success: 'succeeded', failure: 'failed' }[status];
}

function Dependencies({ job }: { job: CronJob }) {
  if (job.graph.length < 2) return <Empty>This job has no parents, and no job runs after it.</Empty>;
  const nodes = job.graph.map((related) => ({
    name: related.name,
    href: href(['jobs', related.name], { tab: 'dependencies' }),
    status: nodeStatus(related),
    detail: related.disabled ? 'suspended' : '',
    current: related.name === job.name,
    parents: related.parents.map((name) => ({ name })),
  }));
  return (
    <>
      {job.graphTruncated && <p class="muted">Showing the nearest {nodes.length} jobs. Open a job to see more around it.</p>}
      <Graph nodes={nodes.sort((a, b) => a.name.localeCompare(b.name))} />
    </>
  );
}

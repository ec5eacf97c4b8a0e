/** The page of an app or pod. */
import { ActionButton, Loaded, MayChange, PageHeader, type Tab, Tabs, Time, useNow } from '../components';
import { call } from '../data/http';
import { useData } from '../data/use-data';
import { KINDS } from '../editor/definitions';
import { formatNumber, plural, relativeTime, shortTaskId, shortenIds } from '../format';
import { Explain } from '../frameworks/explain';
import { href } from '../shell/router';
import { LastFailure } from '../tasks/failure';
import { logSearchTab } from '../logs/search';
import { pastTasksTab } from '../tasks/history';
import { UsagePlots } from '../usage/plots';
import { NamedVolumes } from '../volumes/named';
import { Reasons, WorkloadStatus, useCauseTone, useCauses } from '../workloads/status';
import { Addresses } from './addresses';
import { type Service, currentCrash, servicePath } from './api';
import { Autoscaling } from './autoscaling';
import { ServiceControls } from './controls';
import { type AppOrPod, ServiceDefinition, useDefinition } from './definition';
import { DeploymentCard } from './deployment';
import { ConfigFiles, configFiles } from './files';
import { VersionHistory } from './history';
import { Exits, Instances } from './instances';

export function ServicePage({ id }: { id: string }) {
  const result = useData<Service>(servicePath('status', id));
  const { data } = result;
  const definition = useDefinition(data).data?.definition ?? {};
  return (
    <>
      <PageHeader
        title={id}
        parent={KINDS.service.list}
        status={data && <WorkloadStatus kind={data.kind} id={data.id} />}
        description={data && <Summary service={data} />}
      >
        {data && (
          <MayChange kind={data.kind}>
            <ServiceControls service={data} />
          </MayChange>
        )}
      </PageHeader>
      <Loaded result={result}>
        {(service) => (
          <>
            <Problems service={service} />
            {service.deployment && <DeploymentCard service={service} deployment={service.deployment} />}
            <Addresses key={service.version} id={service.id} role={service.role} />
            <Tabs label="Service details" tabs={tabs(service, definition)} />
            <NamedVolumes filter={{ workload: service.id, role: service.role }} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary({ service: { kind, current, outdated, instances, role, version, everyAgent } }: { service: Service }) {
  const ready = [current, outdated].reduce((sum, { running = 0, healthy = 0 }) => sum + running + healthy, 0);
  const count =
    ready > instances
      ? `${plural(ready, 'instance')} ready, ${formatNumber(instances)} wanted`
      : `${formatNumber(ready)} of ${plural(instances, 'instance')} ready`;
  return (
    <>
      {KINDS[kind].title} · {everyAgent && 'one instance on every matching agent · '}
      {count} · <a href={href(['roles', role])}>role {role}</a> · changed <Time iso={version} />
    </>
  );
}

const NEXT_ATTEMPT = /^(The next attempt is) in [^,]+,/;

function Problems({ service }: { service: Service }) {
  const { id, kind, waiting, nextTryAt, sentences, failedDeployment: failure, deployment } = service;
  const { lines, notes } = useCauses(kind, id);
  const tone = useCauseTone(kind, id);
  const now = useNow();
  const crash = currentCrash(service);
  const retry = nextTryAt
    ? sentences.filter((sentence) => NEXT_ATTEMPT.test(sentence)).map((sentence) => sentence.replace(NEXT_ATTEMPT, `$1 ${relativeTime(nextTryAt, now)},`))
    : [];
  // The deployment card shows these states.
  const halted = deployment?.state === 'paused' || deployment?.state === 'awaiting-promotion';
  const causes = lines.filter((line) => line !== failure?.message && !(halted && waiting === 0 && line === lines.at(-1)));
  const explained = crash && causes.some((line) => shortenIds(line).includes(shortTaskId(crash.taskId)));
  return (
    <>
      {failure && <Reasons tone="bad" sentences={[`The deployment of version ${failure.version} failed: ${failure.message}`]} />}
      <Reasons tone="warn" sentences={notes} />
      <Reasons tone={tone} sentences={[...causes, ...retry]}>
        {nextTryAt && (
          <MayChange kind={kind}>
            <ActionButton label="Retry now" run={() => call('DELETE', `${servicePath('queue', id)}/delay`)} />
          </MayChange>
        )}
        {waiting > 0 && <Explain plugin="service" id={id} />}
      </Reasons>
      {crash && <LastFailure frameworkId={service.frameworkId} {...crash} cause={explained ? undefined : crash.sentence} />}
    </>
  );
}

function tabs(service: Service, definition: AppOrPod): Tab[] {
  const { id, autoscale, lastExits } = service;
  const files = configFiles(definition);
  return [
    { id: 'instances', title: 'Instances', render: () => <Instances service={service} definition={definition} /> },
    { id: 'exits', title: 'Recent exits', count: lastExits.length || undefined, render: () => <Exits service={service} /> },
    pastTasksTab('service', id),
    logSearchTab('service', id),
    { id: 'usage', title: 'Usage', render: () => <UsagePlots kind="service" workload={id} /> },
    ...(autoscale ? [{ id: 'autoscaling', title: autoscale.concurrency ? 'Requests' : 'Autoscaling', render: () => <Autoscaling id={id} settings={autoscale} /> }] : []),
    ...(files.length > 0 ? [{ id: 'configuration', title: 'Configuration files', count: files.length, render: () => <ConfigFiles files={files} /> }] : []),
    { id: 'history', title: 'History', render: () => <VersionHistory service={service} /> },
    { id: 'definition', title: 'Definition', render: () => <ServiceDefinition key={service.version} service={service} /> },
  ];
}

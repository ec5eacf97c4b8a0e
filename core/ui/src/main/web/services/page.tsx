/** The page of an app or pod. */
import { ActionButton, Card, Facts, Loaded, PageHeader, type Tab, Tabs, Time, useNow } from '../components';
import { call } from '../data/http';
import { useData } from '../data/use-data';
import { KINDS } from '../editor/definitions';
import { formatNumber, plural, relativeTime } from '../format';
import { Explain } from '../frameworks/explain';
import { href } from '../shell/router';
import { UsagePlots } from '../usage/plots';
import { Reasons, WorkloadStatus } from '../workloads/status';
import { type Service, servicePath } from './api';
import { Autoscaling } from './autoscaling';
import { ServiceControls } from './controls';
import { ServiceDefinition } from './definition';
import { DeploymentCard } from './deployment';
import { VersionHistory } from './history';
import { Exits, Instances } from './instances';

export function ServicePage({ id }: { id: string }) {
  const result = useData<Service>(servicePath('status', id));
  const { data } = result;
  return (
    <>
      <PageHeader
        title={id}
        parent={KINDS.service.list}
        status={data && <WorkloadStatus kind={data.kind} id={data.id} />}
        description={data && <Summary service={data} />}
      >
        {data && <ServiceControls service={data} />}
      </PageHeader>
      <Loaded result={result}>
        {(service) => (
          <>
            <Problems service={service} />
            {service.deployment && <DeploymentCard service={service} deployment={service.deployment} />}
            <Addresses key={service.version} id={service.id} />
            <Tabs label="Service details" tabs={tabs(service)} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary({ service: { kind, current, outdated, instances, role, version } }: { service: Service }) {
  const ready = [current, outdated].reduce((sum, { running = 0, healthy = 0 }) => sum + running + healthy, 0);
  const count =
    ready > instances
      ? `${plural(ready, 'instance')} ready, ${formatNumber(instances)} wanted`
      : `${formatNumber(ready)} of ${plural(instances, 'instance')} ready`;
  return (
    <>
      {KINDS[kind].title} · {count} · <a href={href(['roles', role])}>role {role}</a> · changed <Time iso={version} />
    </>
  );
}

interface Discovery {
  name: string;
  ports: { servicePort: number; hosts: string[] }[];
}

function Addresses({ id }: { id: string }) {
  // Addresses rarely change, and the response lists every instance.
  const { data } = useData<Discovery>(servicePath('discovery/apps', id), { intervalMillis: 30_000 });
  if (!data) return null;
  const servicePorts = data.ports.map((port) => port.servicePort).filter((port) => port !== 0);
  return (
    <Card title="Addresses">
      <Facts
        items={[
          ['DNS name', `${data.name.replaceAll('.', '-')}.marathon.mesos`],
          ['Proxy ports', servicePorts.join(', ')],
          ['Proxy host names', data.ports.flatMap((port) => port.hosts).join(', ')],
        ]}
      />
    </Card>
  );
}

function Problems({ service }: { service: Service }) {
  const { id, waiting, nextTryAt, sentences, failingChecks, failedDeployment: failure, deployment } = service;
  const now = useNow();
  const countDown = (sentence: string) =>
    nextTryAt ? sentence.replace(/^(The next attempt is) in [^,]+,/, `$1 ${relativeTime(nextTryAt, now)},`) : sentence;
  return (
    <>
      {failure && <Reasons tone="bad" sentences={[`The deployment of version ${failure.version} failed: ${failure.message}`]} />}
      {waiting > 0 ? (
        <Reasons tone="warn" sentences={sentences.map(countDown)}>
          {nextTryAt && <ActionButton label="Retry now" run={() => call('DELETE', `${servicePath('queue', id)}/delay`)} />}
          <Explain plugin="service" id={id} />
        </Reasons>
      ) : (
        !deployment && <Reasons tone="warn" sentences={failingChecks} />
      )}
    </>
  );
}

function tabs(service: Service): Tab[] {
  const { id, autoscale, lastExits } = service;
  return [
    { id: 'instances', title: 'Instances', render: () => <Instances service={service} /> },
    { id: 'exits', title: 'Recent exits', count: lastExits.length || undefined, render: () => <Exits service={service} /> },
    { id: 'usage', title: 'Usage', render: () => <UsagePlots kind="service" workload={id} /> },
    ...(autoscale ? [{ id: 'autoscaling', title: 'Autoscaling', render: () => <Autoscaling id={id} settings={autoscale} /> }] : []),
    { id: 'history', title: 'History', render: () => <VersionHistory service={service} /> },
    { id: 'definition', title: 'Definition', render: () => <ServiceDefinition key={service.version} service={service} /> },
  ];
}

import { ActionButton, Card, Empty, ExternalLink, Facts, Loaded, PageHeader, Section, StatusBadge, Time, describeAmounts } from '../components';
import { apiPath, call, listPath } from '../data/http';
import { useFrameworkRights } from '../data/rights';
import { useData } from '../data/use-data';
import { formatPercent, plural } from '../format';
import type { FrameworkPage as FrameworkList, FrameworkRow } from '../schema';
import { RoleLink } from '../shell/links';
import { TaskTable } from '../tasks/list';
import { Explain } from './explain';

function Details({ framework }: { framework: FrameworkRow }) {
  return (
    <>
      <div class="columns">
        <Card title="Registration">
          <Facts
            items={[
              ['Roles', framework.roles.map((role, index) => [index > 0 && ', ', <RoleLink role={role} />])],
              ['User', framework.user],
              ['Plugin', framework.plugin],
              framework.webuiUrl && ['Web UI', <ExternalLink url={framework.webuiUrl} />],
              framework.failoverDeadline && ['Failover timeout ends', <Time iso={framework.failoverDeadline} />],
            ]}
          />
        </Card>
        <Card title="Resources">
          <Facts
            items={[
              ['Allocated', describeAmounts(framework.allocated) || 'None'],
              ['Revocable', describeAmounts(framework.revocableInUse ?? {})],
              ['Dominant share', formatPercent(framework.share)],
              ['Outstanding offers', framework.offers > 0 ? `${framework.offers}, with ${describeAmounts(framework.offered)}` : 'None'],
              framework.oldestOffer && ['Oldest offer', <Time iso={framework.oldestOffer} />],
              ['Suppressed roles', framework.suppressed.join(', ')],
            ]}
          />
        </Card>
      </div>
      <Section title="Tasks">
        <TaskTable filter={{ framework: framework.id }} />
      </Section>
    </>
  );
}

function Actions({ framework: { id, name, plugin, tasks } }: { framework: FrameworkRow }) {
  const may = useFrameworkRights(id);
  const question = {
    title: `Tear down ${name}?`,
    text: `This kills its ${plural(tasks, 'task')}. The framework cannot subscribe with this ID again.`,
    action: 'Tear down framework',
  };
  return (
    <>
      <Explain id={id} />
      {!plugin && may('tearDown') && <ActionButton class="danger" label="Tear down" question={question} run={() => call('DELETE', apiPath('frameworks', id)).then(() => 'The framework was removed, and its tasks are being killed.')} />}
    </>
  );
}

export function FrameworkPage({ id }: { id: string }) {
  const result = useData<FrameworkList>(listPath('frameworks', { id }));
  const framework = result.data?.items[0];
  return (
    <>
      <PageHeader title={framework?.name || 'Framework'} parent={['Frameworks', '#/frameworks']} status={framework && <StatusBadge status={framework.status} />} description={id}>
        {framework && framework.status !== 'completed' && <Actions framework={framework} />}
      </PageHeader>
      <Loaded result={result}>{() => (framework ? <Details framework={framework} /> : <Empty>Framework not found.</Empty>)}</Loaded>
    </>
  );
}

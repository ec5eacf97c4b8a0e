/** The page for a workload of any kind, built on the generic workload API. */
import { Card, CopyButton, ExternalLink, type Fact, Facts, Loaded, MayChange, Notice, PageHeader, StatusBadge, type Tab, Tabs } from '../components';
import { apiPath } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { formatNumber } from '../format';
import { CodeView } from '../editor/view';
import { EventTable } from '../events/list';
import { Explain } from '../frameworks/explain';
import type { WaitingWork, WorkloadDetail } from '../schema';
import { RoleLink, listOfKind } from '../shell/links';
import { href } from '../shell/router';
import { logSearchTab } from '../logs/search';
import { pastTasksTab } from '../tasks/history';
import { UsagePlots } from '../usage/plots';
import { ActionButtons, ActionRuns, useActions } from './actions';
import { useCatalog } from './catalog';
import { ChildTable } from './child-table';
import { ComponentTable } from './component-table';
import { RemovalButtons } from './removal';
import { Reasons, useCauseTone, useCauses } from './status';
import { WorkloadLogs, WorkloadTasks } from './tasks';
import { VersionTable } from './versions';

const ENDPOINTS_MAX = 200;

function Access({ workload: { endpoints, hints, protected: isProtected } }: { workload: WorkloadDetail }) {
  const ports: Fact = ['Ports', isProtected ? 'Protected. Connect with moor exec or moor port-forward.' : 'Open to everyone on the network'];
  const items = [
    ...(isProtected === undefined ? [] : [ports]),
    ...endpoints.slice(0, ENDPOINTS_MAX).map(({ name, address }): Fact => [name, [<ExternalLink url={address} />, <CopyButton text={address} />]]),
    ...hints.map(({ title, command }): Fact => [title, [<code>{command}</code>, <CopyButton text={command} />]]),
  ];
  return items.length === 0 ? null : (
    <Card title="Access">
      <Facts items={items} />
    </Card>
  );
}

function Waiting({ work, frameworkId, explained }: { work: WaitingWork; frameworkId?: string; explained: boolean }) {
  return (
    <Notice tone="warn">
      <div class="row">
        <p class="spacer">
          <strong>{`${work.id}: ${formatNumber(work.waiting)} waiting.`}</strong> {!explained && [...work.sentences, work.nearestMiss?.sentence].join(' ')}
        </p>
        <Explain id={work.id} work={{ frameworkId, ...work }} />
      </div>
    </Notice>
  );
}

function Details({ workload, path }: { workload: WorkloadDetail; path: string }) {
  const { kind, id, definition } = workload;
  const { frameworkId, plugin } = useCatalog().data?.kinds.find(({ name }) => name === kind) ?? {};
  const tasks = frameworkId ? workload.tasks.map((task) => ({ ...task, frameworkId: task.frameworkId ?? frameworkId })) : [];
  const repeated = workload.waiting.some((work) => work.waiting > 0 && work.sentences.includes(workload.message));
  const { blocked, lines, notes } = useCauses(kind, id);
  const tone = useCauseTone(kind, id);
  const { changesKind, may } = useRights();
  const { versions, actions = [], runs = [] } = useActions(path).data ?? {};
  const overview = () => (
    <>
      <Access workload={workload} />
      {workload.children && <ChildTable rows={workload.children} />}
      {workload.components.length > 0 && <ComponentTable components={workload.components} path={path} editable={changesKind(kind)} />}
      {runs.length > 0 && <ActionRuns runs={runs} />}
      {plugin && <UsagePlots kind={plugin} workload={id} />}
    </>
  );
  const tabs: Tab[] = [
    { id: 'overview', title: 'Overview', render: overview },
    { id: 'tasks', title: 'Tasks', count: tasks.length, render: () => <WorkloadTasks tasks={tasks} /> },
    ...(plugin ? [pastTasksTab(plugin, id), logSearchTab(plugin, id)] : []),
    ...(may('readFiles') ? [{ id: 'logs', title: 'Logs', render: () => <WorkloadLogs tasks={tasks} /> }] : []),
    { id: 'events', title: 'Events', render: () => <EventTable prefix="events." filter={{ kind, workload: id }} /> },
  ];
  const mayRollBack = changesKind(kind) && actions.some(({ name, available }) => name === 'rollback' && available);
  if (versions) tabs.push({ id: 'versions', title: 'Versions', render: () => <VersionTable path={path} mayRollBack={mayRollBack} /> });
  if (definition) tabs.push({ id: 'definition', title: 'Definition', render: () => <CodeView label="Current definition" value={definition} /> });
  return (
    <>
      <Reasons tone="warn" sentences={notes} />
      {blocked && <Reasons tone={tone} sentences={lines} />}
      {workload.message && !repeated && !blocked && <Notice tone={workload.state === 'FAILED' ? 'bad' : 'neutral'}>{workload.message}</Notice>}
      {workload.notes?.map((note) => <Notice key={note} tone="neutral">{note}</Notice>)}
      {workload.waiting.map((work) => work.waiting > 0 && <Waiting key={work.id} work={work} frameworkId={frameworkId} explained={blocked} />)}
      <Tabs label="Workload" tabs={tabs} />
    </>
  );
}

export function WorkloadPage({ kind, id }: { kind: string; id: string }) {
  const path = apiPath('workloads', kind, id);
  const result = useData<WorkloadDetail>(path);
  const { data } = result;
  return (
    <>
      <PageHeader
        title={id}
        parent={listOfKind(kind)}
        status={data && <StatusBadge status={data.paused ? 'PAUSED' : data.scaling ? 'SCALING' : data.state} />}
        description={data && [`Kind ${kind}, role `, <RoleLink role={data.role} />]}
      >
        {data && (
          <MayChange kind={kind}>
            {kind === 'engine' && (
              <a class="button" href={href(['engines', id, 'edit'])}>
                Edit
              </a>
            )}
            <ActionButtons id={id} path={path} />
            <RemovalButtons workload={data} path={path} />
          </MayChange>
        )}
      </PageHeader>
      {result.error?.status === 404 ? (
        <Notice tone="bad">{`There is no workload '${id}' of kind '${kind}'.`}</Notice>
      ) : (
        <Loaded result={result}>{(workload) => <Details workload={workload} path={path} />}</Loaded>
      )}
    </>
  );
}

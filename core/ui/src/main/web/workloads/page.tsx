/** The page of a workload of any kind. It shows what the kind declares, or else the workload's report. */
import { Card, CopyButton, ExternalLink, type Fact, Facts, Loaded, MayChange, Notice, PageHeader, StatusBadge, type Tab, Tabs } from '../components';
import { apiPath, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { CodeView, DefinitionView } from '../editor/view';
import { EventTable } from '../events/list';
import { formatNumber, shortTaskId, shortenIds } from '../format';
import { Explain } from '../frameworks/explain';
import { logSearchTab } from '../logs/search';
import type { DeclaredPage, WaitingWork, WorkloadDetail } from '../schema';
import { RoleLink, workloadHref } from '../shell/links';
import { href } from '../shell/router';
import { LastFailure } from '../tasks/failure';
import { pastTasksTab } from '../tasks/history';
import { UsagePlots } from '../usage/plots';
import { NamedVolumes } from '../volumes/named';
import { ActionButtons, ActionRuns, useActions } from './actions';
import { Addresses } from './addresses';
import { ChildTable } from './child-table';
import { ComponentTable, ScaleButton } from './component-table';
import { Content } from './content';
import { type Kind, useKind, useList } from './kinds';
import { RemovalButtons } from './removal';
import { SectionBody } from './section';
import { Reasons, useCauses, useRow } from './status';
import { WorkloadLogs, WorkloadTasks } from './tasks';
import { useTrafficTabs } from './traffic';
import { UploadButton } from './upload';
import { RollbackButton, VersionTable } from './versions';

const ENDPOINTS_MAX = 200;

interface Props {
  workload: WorkloadDetail;
  kind: Kind;
  path: string;
}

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

/** Selects a workload with its children. The task history and usage name a kind by the ID of its plugin. */
const selecting = ({ kind, id, children }: WorkloadDetail, name: string) => (children ? { owner: `${kind}:${id}` } : { kind: name, workload: id });

function taskTabs({ workload, kind }: Props): Tab[] {
  const tasks = workload.tasks.map((task) => ({ ...task, frameworkId: task.frameworkId ?? kind.frameworkId }));
  return [
    { id: 'tasks', title: 'Tasks', count: tasks.length, render: () => <WorkloadTasks tasks={tasks} /> },
    { id: 'logs', title: 'Logs', needs: 'readFiles', render: () => <WorkloadLogs tasks={tasks} /> },
  ];
}

/** The tabs that follow a kind's own. */
function useCommonTabs({ workload, kind: { kind, plugin, formats, noun, purpose }, path }: Props): Tab[] {
  const { id, definition, page } = workload;
  const scope = selecting(workload, plugin);
  const { versions, runs = [] } = useActions(path).data ?? {};
  const traffic = useTrafficTabs(workload);
  const events = () => (
    <>
      {page && runs.length > 0 && <ActionRuns runs={runs} />}
      <EventTable prefix="events." filter={selecting(workload, kind)} />
    </>
  );
  const usage = page ? [{ id: 'usage', title: 'Usage', render: () => <UsagePlots {...scope} /> }] : [];
  const tabs: Tab[] = purpose === 'INFRASTRUCTURE' || page?.listed === false ? [] : [pastTasksTab(scope), logSearchTab(scope), ...usage];
  tabs.unshift(...traffic);
  tabs.push({ id: 'events', title: 'Events', render: events });
  if (versions && !page?.parent && !page?.tabs.some((tab) => tab.id === 'history')) tabs.push({ id: 'history', title: 'History', render: () => <VersionTable kind={kind} noun={noun} path={path} /> });
  if (workload.generatedDefinition) return tabs;
  const facts = page?.definitionFacts?.map(({ name, value }): Fact => [name, value]);
  if (formats.length > 0) tabs.push({ id: 'definition', title: 'Definition', render: () => <DefinitionView kind={kind} id={page?.parent?.id ?? id} facts={facts} /> });
  else if (definition) tabs.push({ id: 'definition', title: 'Definition', render: () => <CodeView label="Current definition" value={definition} /> });
  return tabs;
}

function Report(props: Props) {
  const { workload, kind, path } = props;
  const { id, message } = workload;
  const { frameworkId, plugin } = kind;
  const repeated = workload.waiting.some((work) => work.waiting > 0 && work.sentences.includes(message));
  const { blocked, lines, notes, tone } = useCauses(kind, id);
  const runs = useActions(path).data?.runs ?? [];
  const overview = () => (
    <>
      <Access workload={workload} />
      {workload.children && <ChildTable rows={workload.children} />}
      {workload.components.length > 0 && <ComponentTable kind={kind.kind} components={workload.components} path={path} />}
      {runs.length > 0 && <ActionRuns runs={runs} />}
      <UsagePlots {...selecting(workload, plugin)} />
    </>
  );
  const tabs: Tab[] = [
    { id: 'overview', title: 'Overview', render: overview },
    ...taskTabs(props),
    ...useCommonTabs(props),
  ];
  return (
    <>
      <Reasons tone="warn" sentences={notes} />
      {blocked && <Reasons tone={tone} sentences={lines} />}
      {message && !repeated && !blocked && <Notice tone={workload.state === 'FAILED' ? 'bad' : 'neutral'}>{message}</Notice>}
      {workload.notes?.map((note) => <Notice key={note} tone="neutral">{note}</Notice>)}
      {workload.waiting.map((work) => work.waiting > 0 && <Waiting key={work.id} work={work} frameworkId={frameworkId} explained={blocked} />)}
      <Tabs label="Workload" tabs={tabs} />
    </>
  );
}

function Problems({ workload: { id }, kind, page: { notices, reasons, advice = [], waiting, failure } }: Props & { page: DeclaredPage }) {
  const { blocked, lines, notes, tone } = useCauses(kind, id);
  const own = reasons.length > 0 && !blocked;
  const said = (line: string) => notices.some((notice) => notice.includes(line));
  // The status message of work that has ended would only repeat its failure.
  const repeats = failure && !blocked && kind.purpose !== 'SERVING';
  const sentences = own ? reasons : lines.filter((line) => !said(line) && !repeats);
  const explained = failure?.task && sentences.some((line) => shortenIds(line).includes(shortTaskId(failure.task!.taskId)));
  const controls = (advice.length > 0 || waiting) && (
    <>
      <span>
        <Content content={advice} scope={{ kind: kind.kind, id }} />
      </span>
      {waiting && <Explain plugin={kind.plugin} id={id} />}
    </>
  );
  return (
    <>
      <Reasons tone="bad" sentences={notices} />
      <Reasons tone="warn" sentences={notes} />
      <Reasons tone={own && tone === 'neutral' ? 'info' : tone} sentences={sentences}>
        {controls}
      </Reasons>
      {failure && <LastFailure frameworkId={failure.frameworkId ?? kind.frameworkId} {...failure.task} cause={explained ? undefined : failure.cause} />}
    </>
  );
}

function Declared(props: Props & { page: DeclaredPage }) {
  const { workload, page } = props;
  const scope = { kind: workload.kind, id: workload.id };
  const own = page.tabs.map((section, index): Tab => ({ id: section.id ?? section.title, title: section.title, render: () => <SectionBody section={section} scope={scope} first={index === 0} /> }));
  const cards = page.cards.map((section) => (
    <Card key={section.title} title={section.title} actions={section.buttons && <Content content={section.buttons} scope={scope} />}>
      <SectionBody section={section} scope={scope} />
    </Card>
  ));
  return (
    <>
      {page.listed && <Problems {...props} />}
      {workload.children && <Reasons tone="neutral" sentences={workload.notes?.filter((note) => note !== page.failure?.cause) ?? []} />}
      {cards.length > 1 ? <div class="columns">{cards}</div> : cards}
      {page.addresses && <Addresses {...page.addresses} role={workload.role} />}
      <Tabs label="Workload" tabs={[...own, ...(workload.children ? taskTabs(props) : []), ...useCommonTabs(props)]} />
    </>
  );
}

function Controls({ workload, kind: { kind, noun, formats, archives }, path }: Props) {
  const { id, page, components } = workload;
  const scalable = components.find((component) => component.scalable);
  const buttons = page?.buttons ?? (formats.length > 0 ? [{ type: 'edit' as const, text: 'Edit', id }] : []);
  return (
    <MayChange kind={kind}>
      {archives && <UploadButton kind={kind} id={id} role={workload.role} />}
      <Content content={buttons} scope={{ kind, id }} />
      {page?.scaling && scalable && <ScaleButton id={id} noun={noun} path={path} component={scalable} advice={page.scaling} />}
      <ActionButtons id={id} noun={noun} path={path} except={page?.placedActions} />
      {!page?.placedActions.includes('rollback') && <RollbackButton noun={noun} path={path} />}
      <RemovalButtons workload={workload} noun={noun} path={path} />
    </MayChange>
  );
}

function Status({ workload: { kind, id, page, paused, scaling, state } }: { workload: WorkloadDetail }) {
  const row = useRow(kind, page?.listed && !page.status ? id : undefined);
  if (!page) return <StatusBadge status={paused ? 'PAUSED' : scaling ? 'SCALING' : state} />;
  const status = page.status ? (paused ? 'PAUSED' : page.status) : (row?.details.phase ?? row?.status);
  return status ? <StatusBadge status={status} /> : null;
}

export function WorkloadPage({ kind: name, id }: { kind: string; id: string }) {
  const path = apiPath('workloads', name, id);
  const result = useData<WorkloadDetail>(withQuery(path, { view: 'page' }));
  const kind = useKind(name);
  const list = useList(name);
  const workload = result.data;
  const { summary, parent } = workload?.page ?? {};
  const description = workload && (
    <>
      {summary ? <Content content={summary} scope={{ kind: name, id }} /> : `Kind ${name}`}
      {summary?.length === 0 ? 'Role ' : ' · role '}
      <RoleLink role={workload.role} />
    </>
  );
  const details = (shown: WorkloadDetail, own: Kind) => (
    <>
      {shown.page ? <Declared workload={shown} kind={own} path={path} page={shown.page} /> : <Report workload={shown} kind={own} path={path} />}
      <NamedVolumes filter={{ workload: shown.id, role: shown.role }} />
    </>
  );
  return (
    <>
      <PageHeader
        title={id}
        parent={parent ? [parent.title, workloadHref(name, parent.id)] : list && [list.title, href(list.route)]}
        status={workload && <Status workload={workload} />}
        description={description}
      >
        {workload && kind && <Controls workload={workload} kind={kind} path={path} />}
      </PageHeader>
      {result.error?.status === 404 ? (
        <Notice tone="bad">{`There is no workload '${id}' of kind '${name}'.`}</Notice>
      ) : (
        <Loaded result={result}>{(shown) => kind && details(shown, kind)}</Loaded>
      )}
    </>
  );
}

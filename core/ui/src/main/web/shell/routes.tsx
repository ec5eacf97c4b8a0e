import { useLayoutEffect, useState } from 'preact/hooks';
import { AgentsPage } from '../agents/list';
import { AgentPage } from '../agents/page';
import { Loading, PageHeader, lazy } from '../components';
import { totalCount, useSummary } from '../data/summary';
import { CreatePage, EditPage } from '../editor/pages';
import { EventsPage } from '../events/list';
import { FrameworksPage } from '../frameworks/list';
import { FrameworkPage } from '../frameworks/page';
import { OverviewPage } from '../overview/page';
import { ProblemsPage } from '../overview/problems';
import { PluginPage } from '../plugins/frame';
import { PluginsPage } from '../plugins/list';
import { RolesPage } from '../roles/list';
import { RolePage } from '../roles/page';
import { SharesPage } from '../roles/shares';
import { RulesPage } from '../rules/page';
import { SecretsPage } from '../secrets/list';
import { TasksPage } from '../tasks/list';
import { TaskPage } from '../tasks/page';
import { UsagePage } from '../usage/page';
import { SavingsPage } from '../usage/savings';
import { VolumesPage } from '../volumes/list';
import { VolumePage } from '../volumes/page';
import { knownKinds, useCatalog, useKinds } from '../workloads/kinds';
import { DeploymentsPage, KindListPage, WorkloadsPage } from '../workloads/list';
import { WorkloadPage } from '../workloads/page';
import { href, useRoute } from './router';

const ManualPage = lazy(() => import('../manual/page').then((module) => module.ManualPage));

function KindPages({ kind, parts: [id, child] }: { kind: string; parts: string[] }) {
  if (!id) return <KindListPage kind={kind} />;
  return child === 'edit' ? <EditPage kind={kind} id={id} /> : <WorkloadPage kind={kind} id={id} />;
}

function DeclaredAddress({ parts: [area, ...rest] }: { parts: string[] }) {
  const { loading } = useKinds();
  const kind = knownKinds().find(({ route }) => route.join() === area)?.kind;
  if (kind) return <KindPages kind={kind} parts={rest} />;
  return loading ? <Loading /> : <PageHeader title="Page not found" parent={['Overview', '#/cluster']} description="The console has no page at this address." />;
}

/** The console opens on the workloads that consist of others, if there are any. It decides once, so that the page does not change while it is read. */
function StartPage() {
  const { lists, loading } = useKinds();
  const { data, error } = useSummary();
  const failed = useCatalog().error ?? error;
  const [decided, setDecided] = useState(false);
  const known = !!failed || (!!data && (!loading || Object.keys(data.workloads).length === 0));
  useLayoutEffect(() => {
    if (!known || decided) return;
    const first = lists.find(({ purpose, kinds }) => purpose === 'COMPOSITE' && kinds.some((kind) => totalCount(data?.workloads[kind]) > 0));
    if (first) location.replace(href(first.route));
    else setDecided(true);
  }, [known]);
  return decided ? <OverviewPage /> : <Loading />;
}

/** The page for a route. It is mounted again whenever the path changes. */
export function Page({ parts }: { parts: string[] }) {
  const [area, id, child] = parts;
  const { start } = useRoute();
  switch (area) {
    case 'cluster':
      return start ? <StartPage /> : <OverviewPage />;
    case 'problems':
      return <ProblemsPage />;
    case 'events':
      return <EventsPage />;
    case 'usage':
      return id === 'savings' ? <SavingsPage /> : <UsagePage />;
    case 'create':
      return <CreatePage />;
    case 'deployments':
      return <DeploymentsPage />;
    case 'workloads':
      return id ? <KindPages kind={id} parts={parts.slice(2)} /> : <WorkloadsPage />;
    case 'tasks':
      return id && child ? <TaskPage frameworkId={id} taskId={child} /> : <TasksPage />;
    case 'agents':
      return id ? <AgentPage id={id} /> : <AgentsPage />;
    case 'roles':
      return id ? <RolePage name={id} /> : <RolesPage />;
    case 'shares':
      return <SharesPage />;
    case 'frameworks':
      return id ? <FrameworkPage id={id} /> : <FrameworksPage />;
    case 'volumes':
      return id ? <VolumePage id={id} /> : <VolumesPage />;
    case 'secrets':
      return <SecretsPage />;
    case 'rules':
      return <RulesPage />;
    case 'plugins':
      return <PluginsPage />;
    case 'plugin':
      return <PluginPage id={id ?? ''} />;
    case 'manual':
      return <ManualPage page={parts.slice(1).join('/')} />;
    default:
      return <DeclaredAddress parts={parts} />;
  }
}

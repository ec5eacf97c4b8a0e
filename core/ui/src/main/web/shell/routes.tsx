import { AgentsPage } from '../agents/list';
import { AgentPage } from '../agents/page';
import { BatchesPage } from '../batches/list';
import { BatchPage } from '../batches/page';
import { StoredPage } from '../batches/stored';
import { PageHeader, lazy } from '../components';
import { DeploymentsPage } from '../deployments/list';
import { KINDS } from '../editor/definitions';
import { CreatePage, EditPage } from '../editor/pages';
import { EventsPage } from '../events/list';
import { FrameworksPage } from '../frameworks/list';
import { FrameworkPage } from '../frameworks/page';
import { JobsPage } from '../jobs/list';
import { JobPage } from '../jobs/page';
import { OverviewPage } from '../overview/page';
import { ProblemsPage } from '../overview/problems';
import { PluginPage } from '../plugins/frame';
import { PluginsPage } from '../plugins/list';
import { PoolsPage } from '../pools/list';
import { PoolPage } from '../pools/page';
import { RolesPage } from '../roles/list';
import { RolePage } from '../roles/page';
import { SharesPage } from '../roles/shares';
import { RulesPage } from '../rules/page';
import { SecretsPage } from '../secrets/list';
import { ServicesPage } from '../services/list';
import { ServicePage } from '../services/page';
import { TasksPage } from '../tasks/list';
import { TaskPage } from '../tasks/page';
import { UsagePage } from '../usage/page';
import { SavingsPage } from '../usage/savings';
import { VolumesPage } from '../volumes/list';
import { VolumePage } from '../volumes/page';
import { EnginesPage, WorkloadsPage } from '../workloads/list';
import { WorkloadPage } from '../workloads/page';

const ManualPage = lazy(() => import('../manual/page').then((module) => module.ManualPage));

/** The page for a route. It is mounted again whenever the path changes. */
export function Page({ parts }: { parts: string[] }) {
  const [area, id, child] = parts;
  switch (area) {
    case 'cluster':
      return <OverviewPage />;
    case 'problems':
      return <ProblemsPage />;
    case 'events':
      return <EventsPage />;
    case 'usage':
      return id === 'savings' ? <SavingsPage /> : <UsagePage />;
    case 'services':
    case 'pods':
      if (id && child === 'edit') return <EditPage kind={area === 'pods' ? KINDS.pod : KINDS.service} id={id} />;
      return id ? <ServicePage id={id} /> : <ServicesPage />;
    case 'create':
      return <CreatePage />;
    case 'deployments':
      return <DeploymentsPage />;
    case 'jobs':
      if (id && child === 'edit') return <EditPage kind={KINDS.cron} id={id} />;
      return id ? <JobPage name={id} /> : <JobsPage />;
    case 'batches':
      if (id && child === 'edit') return <EditPage kind={KINDS.workflow} id={id} />;
      return id ? <BatchPage id={id} /> : <BatchesPage />;
    case 'stored':
      if (id && child === 'edit') return <EditPage kind={KINDS.stored} id={id} />;
      return id ? <StoredPage id={id} /> : <BatchesPage />;
    case 'engines':
      if (id && child === 'edit') return <EditPage kind={KINDS.engine} id={id} />;
      return <EnginesPage />;
    case 'workloads':
      return id && child ? <WorkloadPage kind={id} id={child} /> : <WorkloadsPage />;
    case 'tasks':
      return id && child ? <TaskPage frameworkId={id} taskId={child} /> : <TasksPage />;
    case 'agents':
      return id ? <AgentPage id={id} /> : <AgentsPage />;
    case 'pools':
      if (id && child === 'edit') return <EditPage kind={KINDS.pool} id={id} />;
      return id ? <PoolPage id={id} /> : <PoolsPage />;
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
      return <PageHeader title="Page not found" parent={['Overview', '#/cluster']} description="The console has no page at this address." />;
  }
}

import { AgentsPage } from '../agents/list';
import { AgentPage } from '../agents/page';
import { BatchPage } from '../batches';
import { BatchesPage } from '../batches/list';
import { PageHeader } from '../components';
import { DeploymentsPage } from '../deployments/list';
import { EventsPage } from '../events/list';
import { FrameworksPage } from '../frameworks/list';
import { FrameworkPage } from '../frameworks/page';
import { JobPage } from '../jobs';
import { JobsPage } from '../jobs/list';
import { OverviewPage } from '../overview/page';
import { ProblemsPage } from '../overview/problems';
import { PluginPage } from '../plugins/frame';
import { PluginsPage } from '../plugins/list';
import { RolesPage } from '../roles/list';
import { RolePage } from '../roles/page';
import { SecretsPage } from '../secrets/list';
import { CreatePage } from '../services';
import { ServicesPage } from '../services/list';
import { TasksPage } from '../tasks/list';
import { UsagePage } from '../usage/page';
import { WorkloadsPage } from '../workloads/list';
import { WorkloadPage } from '../workloads/page';

/** The page for a route. It is mounted again whenever the path changes. */
export function Page({ parts: [area, id, child] }: { parts: string[] }) {
  switch (area) {
    case 'cluster':
      return <OverviewPage />;
    case 'problems':
      return <ProblemsPage />;
    case 'events':
      return <EventsPage />;
    case 'usage':
      return <UsagePage />;
    case 'services':
      return id ? <WorkloadPage kind="service" id={id} /> : <ServicesPage />;
    case 'pods':
      return id ? <WorkloadPage kind="pod" id={id} /> : <ServicesPage />;
    case 'create':
      return <CreatePage />;
    case 'deployments':
      return <DeploymentsPage />;
    case 'jobs':
      return id ? <JobPage name={id} /> : <JobsPage />;
    case 'batches':
      return id ? <BatchPage id={id} /> : <BatchesPage />;
    case 'workloads':
      return id && child ? <WorkloadPage kind={id} id={child} /> : <WorkloadsPage />;
    case 'tasks':
      return <TasksPage />;
    case 'agents':
      return id ? <AgentPage id={id} /> : <AgentsPage />;
    case 'roles':
      return id ? <RolePage name={id} /> : <RolesPage />;
    case 'frameworks':
      return id ? <FrameworkPage id={id} /> : <FrameworksPage />;
    case 'secrets':
      return <SecretsPage />;
    case 'plugins':
      return <PluginsPage />;
    case 'plugin':
      return <PluginPage id={id ?? ''} />;
    default:
      return <PageHeader title="Page not found" parent={['Overview', '#/cluster']} description="The console has no page at this address." />;
  }
}

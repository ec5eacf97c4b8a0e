/** The frame: hash routes, the navigation, and the word on whether what is shown is live. */
import './style.css';
import { render } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { BatchPage, BatchesPage } from './batches';
import { AgentsPage, ClusterPage, FrameworksPage } from './cluster';
import { JobPage, JobsPage } from './jobs';
import { accessToken, signOut } from './data/identity';
import { begin, start, useAnswer, useView } from './live';
import { LoginPage, useAsked } from './login';
import { Confirmation } from './pieces';
import { PluginPage, type PluginTab } from './plugins/frame';
import { PluginsPage } from './plugins';
import { RestoreBanner } from './restore';
import { SecretsPage } from './secrets';
import { CreatePage, ServicesPage } from './services';
import { ServicePage } from './service';
import { TaskPage, TasksPage } from './tasks';
import { type Kind, WORKLOADS, WorkloadPage, WorkloadsPage } from './workloads';

/** What the plugins add to the web UI. */
interface Additions {
  kinds: Kind[];
  pages: PluginTab[];
}

const PAGES = [
  ['cluster', 'Cluster'],
  ['services', 'Services'],
  ['jobs', 'Jobs'],
  ['batches', 'Batches'],
  ['workloads', 'Workloads'],
  ['tasks', 'Tasks'],
  ['agents', 'Agents'],
  ['frameworks', 'Frameworks'],
  ['secrets', 'Secrets'],
  ['plugins', 'Plugins'],
] as const;

/** "#/services/%2Fweb" is ["services", "/web"]. */
function route(): string[] {
  try {
    const parts = location.hash.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
    return parts[0] ? parts : ['cluster'];
  } catch {
    return ['cluster'];
  }
}

function Page({ parts, additions }: { parts: string[]; additions?: Additions }) {
  const view = useView();
  const [page, first, second] = parts;
  switch (page) {
    case 'services':
      return first ? <ServicePage key={first} view={view} id={first} /> : <ServicesPage view={view} />;
    case 'create':
      return <CreatePage />;
    case 'jobs':
      return first ? <JobPage key={first} name={first} /> : <JobsPage />;
    case 'batches':
      return first ? <BatchPage key={first} id={first} /> : <BatchesPage />;
    case 'tasks':
      return first && second ? <TaskPage key={second} view={view} frameworkId={first} taskId={second} /> : <TasksPage view={view} />;
    case 'workloads': {
      const kinds = additions?.kinds ?? [];
      const kind = kinds.find(({ name }) => name === first);
      return kind && second ? <WorkloadPage key={`${first}:${second}`} kind={kind} id={second} /> : <WorkloadsPage kinds={kinds} />;
    }
    case 'plugin': {
      const tab = additions?.pages.find(({ plugin }) => plugin === first);
      return tab ? <PluginPage key={first} tab={tab} /> : <p class="empty">{additions ? 'No such plugin page.' : 'Loading.'}</p>;
    }
    case 'agents':
      return <AgentsPage view={view} />;
    case 'frameworks':
      return <FrameworksPage view={view} />;
    case 'secrets':
      return <SecretsPage />;
    case 'plugins':
      return <PluginsPage view={view} />;
    default:
      return <ClusterPage view={view} />;
  }
}

function Connection() {
  const { connection } = useView();
  const words = { connecting: 'connecting', live: 'live', lost: 'connection lost, reconnecting; data may be out of date' };
  return (
    <p class={`connection ${connection}`} role="status" data-testid="connection">
      {words[connection]}
    </p>
  );
}

function Frame() {
  const [parts, setParts] = useState(route);
  const asked = useAsked();
  const additions = useAnswer<Additions>(WORKLOADS).value;
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    const changed = () => {
      setParts(route());
      scrollTo(0, 0);
      main.current?.focus({ preventScroll: true });
    };
    addEventListener('hashchange', changed);
    return () => removeEventListener('hashchange', changed);
  }, []);
  const here = parts[0] === 'create' ? 'services' : parts[0];
  useEffect(() => {
    document.title = `${parts[1] ?? PAGES.find(([page]) => page === here)?.[1] ?? 'Cluster'} · Moorage`;
  }, [parts]);
  return (
    <>
      <a
        class="skip"
        href="#main"
        onClick={(event) => {
          event.preventDefault(); // the hash is the route
          main.current?.focus();
        }}
      >
        Skip to content
      </a>
      <header>
        <a class="brand" href="#/cluster">
          Moorage
        </a>
        <nav aria-label="Pages">
          {PAGES.map(([page, title]) => (
            <a key={page} href={`#/${page}`} aria-current={page === here ? 'page' : undefined}>
              {title}
            </a>
          ))}
          {additions?.pages.map(({ plugin, title }) => (
            <a key={`plugin/${plugin}`} href={`#/plugin/${plugin}`} aria-current={here === 'plugin' && parts[1] === plugin ? 'page' : undefined}>
              {title}
            </a>
          ))}
        </nav>
        <Connection />
        {accessToken() && (
          <button type="button" class="link" onClick={signOut}>
            Sign out
          </button>
        )}
      </header>
      <main id="main" tabIndex={-1} ref={main}>
        {!asked && <RestoreBanner />}
        {asked ? <LoginPage then={begin} /> : <Page parts={parts} additions={additions} />}
      </main>
      <Confirmation />
    </>
  );
}

start();
render(<Frame />, document.getElementById('app')!);

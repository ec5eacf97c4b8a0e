/** What the cluster has: gauges, agents, frameworks. */
import { amount, bytes, count, print, since } from './amounts';
import type { Agent, Framework, Grid, Master, Values } from './api';
import { Explain } from './explain';
import { useAnswer, type View } from './live';
import { Badge, Table, useNow } from './pieces';
import { PluginBadge, agentPlugins, ailing } from './plugins';
import { Why, serviceState } from './services';

const RESOURCES = [
  ['cpus', 'CPUs'],
  ['mem', 'Memory'],
  ['disk', 'Disk'],
  ['ports', 'Ports'],
] as const;

/** The names of the other resources that any agent has, such as those of plugins. */
const customNames = (agents: Agent[]): string[] =>
  [...new Set(agents.flatMap((agent) => Object.keys(agent.resources ?? {})))]
    .filter((name) => RESOURCES.every(([builtIn]) => builtIn !== name))
    .sort();

const resourcesOf = (agents: Agent[]) => [...RESOURCES, ...customNames(agents).map((name) => [name, name] as const)];

const sum = (agents: Agent[], of: (agent: Agent) => Values | undefined, name: string): number =>
  agents.reduce((total, agent) => total + amount(of(agent), name), 0);

function Gauge({ name, title, used, offered, total }: { name: string; title: string; used: number; offered: number; total: number }) {
  const percent = (part: number) => `${total > 0 ? Math.min(100, (100 * part) / total) : 0}%`;
  return (
    <section class="card gauge" aria-label={title}>
      <h2>{title}</h2>
      <p>
        <strong>{print(name, used)}</strong> allocated of {print(name, total)}
      </p>
      <div class="bar" aria-hidden="true">
        <span class="used" style={{ width: percent(used) }} />
        <span class="offered" style={{ width: percent(offered) }} />
      </div>
      <p class="dim">{print(name, offered)} offered to frameworks</p>
    </section>
  );
}

function gridSentence(grid: Grid): string {
  switch (grid.phase) {
    case 'OFF':
      return 'Disabled: event streams resume from memory only.';
    case 'WAITING':
    case 'STARTING':
      return 'Starting.';
    case 'FAILED':
      return `${grid.reason} The master continues without the grid and will retry.`;
    case 'RUNNING':
      return (
        `${count(grid.entries ?? 0, 'entry', 'entries')}, ${bytes(grid.bytes ?? 0)}, ` +
        (grid.lagTurns > 0 ? `${count(grid.lagTurns, 'turn')} and ${grid.lagMillis} ms behind` : 'up to date') +
        `, ${count(grid.members - 1, 'follower')}.`
      );
  }
}

function GridCard({ grid }: { grid: Grid }) {
  return (
    <section class="card" aria-label="Change feed">
      <h2>Change feed</h2>
      <p>
        {grid.phase === 'FAILED' && <Badge word="failed" tone="bad" />} {gridSentence(grid)}
      </p>
    </section>
  );
}

const MASTER_STATES = { LEADS: 'leader', STANDS_BY: 'standby', SILENT: 'no response' } as const;

function MastersCard({ masters, term }: { masters: Master[]; term: number }) {
  return (
    <section class="card" aria-label="Masters">
      <h2>Masters</h2>
      <p>Term {term}</p>
      <ul class="plain">
        {masters.map(({ address, state, lag }) => (
          <li key={address}>
            {address} <Badge word={MASTER_STATES[state]} tone={state === 'SILENT' ? 'bad' : state === 'LEADS' ? 'good' : 'calm'} />
            {state !== 'LEADS' && lag !== undefined && ` lag ${lag}`}
          </li>
        ))}
      </ul>
    </section>
  );
}

export function ClusterPage({ view }: { view: View }) {
  const group = useAnswer<{ masters: Master[]; term: number }>('/moorage/v1/masters').value;
  const agents = view.state?.agents.filter((agent) => agent.connected) ?? [];
  const tasks = agents.reduce((count, agent) => count + (agent.tasks?.length ?? 0), 0);
  const apps = view.apps ?? [];
  const uneasy = apps.filter((app) => ['waiting', 'unhealthy'].includes(serviceState(app, view.explanations.get(app.id)).word));
  const plugins = [...(view.plugins ?? []), ...agentPlugins(view).map((plugin) => ({ ...plugin, source: plugin.key }))].filter(ailing);
  return (
    <>
      <h1>Cluster</h1>
      <p class="facts">
        <a href="#/agents">{count(agents.length, 'agent')}</a>
        <a href="#/frameworks">{count(view.state?.frameworks.length ?? 0, 'framework')}</a>
        <a href="#/services">{count(apps.length, 'service')}</a>
        <a href="#/tasks">{count(tasks, 'task')}</a>
      </p>
      <div class="cards">
        {resourcesOf(agents).map(([name, title]) => (
          <Gauge
            key={name}
            name={name}
            title={title}
            used={sum(agents, (agent) => agent.used, name)}
            offered={sum(agents, (agent) => agent.offered, name)}
            total={sum(agents, (agent) => agent.resources, name)}
          />
        ))}
      </div>
      {group && group.masters.length > 1 && <MastersCard {...group} />}
      {view.grid && <GridCard grid={view.grid} />}
      {uneasy.length + plugins.length > 0 && (
        <>
          <h2>Needs attention</h2>
          <ul class="plain">
            {plugins.map((plugin) => (
              <li key={plugin.id + plugin.source} class="card">
                <a href="#/plugins">{plugin.id || plugin.source}</a> <PluginBadge plugin={plugin} />
                {plugin.reason && <div class="why">{plugin.reason}</div>}
              </li>
            ))}
            {uneasy.map((app) => (
              <li key={app.id} class="card">
                <a href={`#/services/${encodeURIComponent(app.id)}`}>{app.id}</a>{' '}
                <Badge {...serviceState(app, view.explanations.get(app.id))} />
                <Why explanation={view.explanations.get(app.id)} />
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}

const usage = (agent: { used?: Values; resources?: Values }, name: string): string =>
  agent.resources
    ? `${print(name, amount(agent.used, name))} / ${print(name, amount(agent.resources, name))}`
    : print(name, amount(agent.used, name));

function agentWord(agent: Agent) {
  if (agent.drain) return <Badge word={agent.drain.toLowerCase()} tone={agent.drain === 'DRAINING' ? 'busy' : 'calm'} />;
  if (agent.maintenance) return <Badge word={`maintenance from ${agent.maintenance.start}`} tone="busy" />;
  if (agent.deactivatedAt) return <Badge word="deactivated" tone="calm" />;
  if (agent.connected) return <Badge word="connected" tone="good" />;
  return agent.awaited ? <Badge word="awaiting reconnect" tone="busy" /> : <Badge word={agent.standing.toLowerCase()} tone="bad" />;
}

function runtimes(agent: Agent) {
  if (!agent.runtimes?.length) return 'unknown';
  return agent.runtimes.map(({ name, available, warning }) =>
    warning ? (
      <details key={name}>
        <summary>{available ? `${name} (limits not enforced)` : `no ${name}`}</summary>
        {warning}
      </details>
    ) : (
      <div key={name}>{name}</div>
    ),
  );
}

export function AgentsPage({ view }: { view: View }) {
  const now = useNow();
  const agents = view.state?.agents ?? [];
  const resources = resourcesOf(agents);
  return (
    <>
      <h1>Agents</h1>
      <Table title="Agents" head={['Host', 'State', 'Address', ...resources.map(([, title]) => title), 'Tasks', 'Runtimes', 'Attributes', 'Since']}>
        {agents.map((agent) => (
          <tr key={agent.id}>
            <th scope="row">
              {agent.hostname}
              <small>{agent.id}</small>
            </th>
            <td>{agentWord(agent)}</td>
            <td>{agent.ip ? `${agent.ip}:${agent.port}` : ''}</td>
            {resources.map(([name]) => (
              <td key={name} class="number">
                {usage(agent, name)}
              </td>
            ))}
            <td class="number">{agent.tasks?.length ?? 0}</td>
            <td>{runtimes(agent)}</td>
            <td>
              {Object.entries(agent.attributes ?? {})
                .map(([name, value]) => `${name}: ${value}`)
                .join(', ')}
            </td>
            <td class="number">{since(agent.since, now)}</td>
          </tr>
        ))}
      </Table>
      {agents.length === 0 && <p class="empty">No agents are registered. Start one with “moor agent --master HOST:PORT”.</p>}
    </>
  );
}

/** What a framework was offered and has not answered: how much, and for how long the oldest has waited. */
function unanswered(framework: Framework, now: number): string {
  const held = (name: string) => print(name, amount(framework.offered, name));
  return framework.oldestOffer === undefined
    ? '-'
    : `${held('cpus')}, ${held('mem')} for ${since(framework.oldestOffer, now)}`;
}

export function FrameworksPage({ view }: { view: View }) {
  const now = useNow();
  const custom = customNames(view.state?.agents ?? []);
  return (
    <>
      <h1>Frameworks</h1>
      <Table title="Frameworks" head={['Name', 'State', 'Roles', 'Tasks', 'Offers', 'Outstanding', 'CPUs', 'Memory', ...custom, 'Dominant share']}>
        {(view.state?.frameworks ?? []).map((framework) => (
          <tr key={framework.id}>
            <th scope="row">
              {/^https?:\/\//.test(framework.webuiUrl) ? (
                <a href={framework.webuiUrl} rel="noopener noreferrer" target="_blank">
                  {framework.name}
                </a>
              ) : (
                framework.name
              )}
              <small>{framework.id}</small>
              <Explain id={framework.id} />
            </th>
            <td>
              <Badge word={framework.connected ? 'connected' : 'disconnected'} tone={framework.connected ? 'good' : 'bad'} />{' '}
              {framework.suppressed.length > 0 && <Badge word="offers suppressed" tone="calm" />}
            </td>
            <td>{framework.roles.join(', ')}</td>
            <td class="number">{framework.tasks}</td>
            <td class="number">
              {framework.offers}
              {framework.sharedOffers !== undefined && <small>and {framework.sharedOffers} shared</small>}
            </td>
            <td class="number">{unanswered(framework, now)}</td>
            <td class="number">{usage(framework, 'cpus')}</td>
            <td class="number">{usage(framework, 'mem')}</td>
            {custom.map((name) => (
              <td key={name} class="number">
                {usage(framework, name)}
              </td>
            ))}
            <td class="number">{(100 * framework.share).toFixed(1)} %</td>
          </tr>
        ))}
      </Table>
    </>
  );
}

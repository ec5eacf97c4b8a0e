/** The plugins of the master and the agents: whether each is well, and why not. */
import { whole } from './amounts';
import type { Agent, Plugin } from './api';
import type { View } from './live';
import { Badge, Table, type Tone } from './pieces';

const TONES: Record<string, Tone> = { RUNNING: 'good', STANDBY: 'calm', LOADING: 'busy', RESTARTING: 'busy', UNKNOWN: 'calm' };

export function PluginBadge({ plugin }: { plugin: Pick<Plugin, 'state'> }) {
  return <Badge word={plugin.state.toLowerCase()} tone={TONES[plugin.state] ?? 'bad'} />;
}

/** Whether somebody should look at it. */
export const ailing = (plugin: Pick<Plugin, 'state'>): boolean => !(plugin.state in TONES);

/** One entry for each version of an agent plugin in each state, so that a large cluster needs few rows. */
export function agentPlugins(view: View) {
  const groups = new Map<string, NonNullable<Agent['plugins']>[number] & { key: string; hosts: string[] }>();
  for (const agent of view.state?.agents ?? []) {
    for (const plugin of agent.plugins ?? []) {
      const key = JSON.stringify(plugin);
      const group = groups.get(key) ?? { ...plugin, key, hosts: [] };
      group.hosts.push(agent.hostname);
      groups.set(key, group);
    }
  }
  return [...groups.values()].sort((a, b) => a.key.localeCompare(b.key));
}

function StateCell({ plugin }: { plugin: Pick<Plugin, 'state' | 'reason'> }) {
  return (
    <td>
      <PluginBadge plugin={plugin} />
      {plugin.reason && (
        <div class={ailing(plugin) ? 'why' : 'dim'} data-testid="reason">
          {plugin.reason}
        </div>
      )}
    </td>
  );
}

function AgentPlugins({ view }: { view: View }) {
  const plugins = agentPlugins(view);
  if (plugins.length === 0) return null;
  return (
    <>
      <h2>On agents</h2>
      <Table title="Agent plugins" head={['Plugin', 'State', 'Version', 'Provides', 'Agents', 'SHA-256']}>
        {plugins.map((plugin) => (
          <tr key={plugin.key}>
            <th scope="row">{plugin.id}</th>
            <StateCell plugin={plugin} />
            <td>{plugin.version}</td>
            <td>{plugin.provides}</td>
            <td>{plugin.hosts.join(', ')}</td>
            <td>{plugin.sha256 && <code title={plugin.sha256}>{plugin.sha256.slice(0, 12)}</code>}</td>
          </tr>
        ))}
      </Table>
    </>
  );
}

export function PluginsPage({ view }: { view: View }) {
  const plugins = view.plugins ?? [];
  return (
    <>
      <h1>Plugins</h1>
      <Table title="Plugins" head={['Plugin', 'State', 'Version', 'Framework', 'Runs in', 'Errors', 'Mailbox', 'SHA-256']}>
        {plugins.map((plugin) => (
          <tr key={plugin.id || plugin.source}>
            <th scope="row">
              {plugin.id || plugin.source}
              <small>{plugin.bundled ? 'bundled' : plugin.source}</small>
            </th>
            <StateCell plugin={plugin} />
            <td>{plugin.version}</td>
            <td>{plugin.framework}</td>
            <td>{plugin.place ?? 'master'}</td>
            <td class="number">{whole(plugin.errors)}</td>
            <td class="number">{whole(plugin.mailbox)}</td>
            <td>{plugin.sha256 && <code title={plugin.sha256}>{plugin.sha256.slice(0, 12)}</code>}</td>
          </tr>
        ))}
      </Table>
      {view.plugins?.length === 0 && <p class="empty">No plugins are installed. Install one with “moor plugin install FILE”.</p>}
      <AgentPlugins view={view} />
    </>
  );
}

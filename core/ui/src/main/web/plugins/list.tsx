import { ActionButton, Badge, ClientTable, type Column, Loaded, PageHeader, Section, ServerTable, statusTone, withActions } from '../components';
import { apiPath, call, withQuery } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { humanize } from '../format';
import type { AgentPluginRow, Plugin, PluginList } from '../schema';

const EXPECTED = ['running', 'standby', 'loading', 'restarting', 'unknown'];

export function PluginStatus({ status, reason }: { status: string; reason: string }) {
  return (
    <>
      <Badge tone={EXPECTED.includes(humanize(status)) ? statusTone(status) : 'bad'}>{humanize(status)}</Badge>
      {reason && <small data-testid="reason">{reason}</small>}
    </>
  );
}

function RestartButton({ id }: { id: string }) {
  const question = { title: `Restart ${id}?`, text: 'The plugin is reloaded. Its tasks keep running.', action: 'Restart plugin' };
  return useRights().managesPlugin(id) ? (
    <ActionButton class="small" label={`Restart ${id}`} question={question} run={() => call('POST', apiPath('plugins', id, 'restart'), {}).then(() => `Restarting ${id}.`)}>
      Restart
    </ActionButton>
  ) : null;
}

const versionColumn: Column<Plugin | AgentPluginRow> = {
  id: 'version',
  title: 'Version',
  value: (plugin) => plugin.version,
  cell: ({ version, sha256 }) => [<span class="nowrap">{version}</span>, <small title={`SHA-256 ${sha256}`}>{sha256.slice(0, 12)}</small>],
};

const nameOf = (plugin: Plugin): string => plugin.id || plugin.source;

const MASTER_COLUMNS: Column<Plugin>[] = [
  { id: 'id', title: 'Plugin', value: nameOf, cell: (plugin) => [<strong>{nameOf(plugin)}</strong>, <small class="path">{plugin.bundled ? 'bundled' : plugin.source}</small>] },
  { id: 'status', title: 'Status', value: (plugin) => plugin.state, cell: (plugin) => <PluginStatus status={plugin.state} reason={plugin.reason} /> },
  versionColumn,
  { id: 'framework', title: 'Framework', value: (plugin) => plugin.framework },
  { id: 'place', title: 'Runs in', value: (plugin) => plugin.place },
  { id: 'errors', title: 'Errors', numeric: true, value: (plugin) => plugin.errors },
  { id: 'mailbox', title: 'Queued events', numeric: true, value: (plugin) => plugin.mailbox },
  { id: 'actions', title: 'Actions', cell: ({ id }) => id && <RestartButton id={id} /> },
];

const AGENT_COLUMNS: Column<AgentPluginRow>[] = [
  { id: 'id', title: 'Plugin', sortable: true, cell: (plugin) => <strong>{plugin.id}</strong> },
  { id: 'status', title: 'Status', sortable: true, cell: (plugin) => <PluginStatus status={plugin.status} reason={plugin.reason} /> },
  versionColumn,
  { id: 'provides', title: 'Provides', value: (plugin) => plugin.provides },
  { id: 'agents', title: 'Agents', sortable: true, cell: ({ agents, hostnames }) => [agents, <small>{hostnames.join(', ') + (agents > hostnames.length ? ', …' : '')}</small>] },
];

export function PluginsPage() {
  const { managesPlugin } = useRights();
  const columns = (plugins: Plugin[]) => withActions(plugins.some(({ id }) => managesPlugin(id)), MASTER_COLUMNS);
  return (
    <>
      <PageHeader title="Plugins" description={['Install and remove plugins with ', <code>moor plugin</code>, '.']} />
      <Loaded result={useData<PluginList>(withQuery(apiPath('plugins'), { agents: false }))}>
        {({ plugins }) => <ClientTable title="Plugins" defaultSort="id" columns={columns(plugins)} rows={plugins} rowKey={nameOf} empty="No plugins are installed." />}
      </Loaded>
      <Section title="On agents">
        <ServerTable
          title="Agent plugins"
          path="/moorage/v1/lists/agent-plugins"
          prefix="agents."
          columns={AGENT_COLUMNS}
          rowKey={({ id, sha256, status, reason }) => [id, sha256, status, reason].join()}
          empty="No agent has a plugin."
        />
      </Section>
    </>
  );
}

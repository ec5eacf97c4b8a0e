import { type Column, PageHeader, Ratio, ReclaimNote, ServerTable, describeReclaim, resourceTitle, statusColumn, tasksColumn, timeColumn } from '../components';
import { useSummary } from '../data/summary';
import type { AgentRow, Labels } from '../schema';
import { href } from '../shell/router';

export const describeAttributes = (attributes: Labels): string =>
  Object.entries(attributes)
    .map(([name, value]) => `${name}: ${value}`)
    .join(', ');

const allocationColumn = (id: string): Column<AgentRow> => ({
  id,
  title: `${resourceTitle(id)} allocated`,
  sortable: true,
  cell: (agent) => (
    <>
      <Ratio resource={id} value={agent.allocated[id]} total={agent.total[id]} />
      <small>{describeReclaim(id, agent.reclaim)}</small>
    </>
  ),
});

const COLUMNS: Column<AgentRow>[] = [
  {
    id: 'hostname',
    title: 'Host',
    sortable: true,
    cell: (agent) => (
      <>
        <a href={href(['agents', agent.id])}>{agent.hostname}</a>
        <small>{agent.id}</small>
      </>
    ),
  },
  statusColumn,
  allocationColumn('cpus'),
  allocationColumn('mem'),
  tasksColumn,
  { id: 'attributes', title: 'Attributes', cell: (agent) => <small class="two-lines">{describeAttributes(agent.attributes)}</small> },
  timeColumn('since', 'Since', (agent) => agent.since),
];

export function AgentsPage() {
  const summary = useSummary().data;
  const reclaims = ['cpus', 'mem'].some((name) => describeReclaim(name, summary));
  return (
    <>
      <PageHeader title="Agents" description="The hosts that run tasks." />
      <ServerTable
        title="Agents"
        path="/moorage/v1/lists/agents"
        defaultSort="status"
        columns={COLUMNS}
        rowKey={(agent) => agent.id}
        empty="No agents are registered. Add one with “moor setup” or “moor agent --master HOST:PORT”."
      />
      {reclaims && <ReclaimNote />}
    </>
  );
}

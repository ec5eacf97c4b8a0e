import { type Column, ServerTable, roleColumn, timeColumn } from '../components';
import type { Query } from '../data/http';
import { shortTaskId } from '../format';
import type { EvictionRow } from '../schema';
import { taskHref } from '../shell/links';
import { href } from '../shell/router';

const COLUMNS: Column<EvictionRow>[] = [
  timeColumn('at', 'Evicted', (row) => row.at),
  { id: 'task', title: 'Task', cell: (row) => <a href={taskHref({ ...row, id: row.taskId })}>{shortTaskId(row.taskId)}</a> },
  { ...roleColumn, sortable: false },
  { id: 'agent', title: 'Agent', cell: (row) => <a href={href(['agents', row.agentId])}>{row.hostname}</a> },
  { id: 'cause', title: 'Cause', value: (row) => row.cause },
];

/** The recent evictions of revocable tasks. */
export const EvictionTable = ({ filter }: { filter: Query }) => (
  <ServerTable
    title="Evictions"
    path="/moorage/v1/usage/evictions"
    prefix="evictions."
    filter={filter}
    defaultSort="-at"
    columns={COLUMNS}
    rowKey={(row) => `${row.at} ${row.frameworkId} ${row.taskId}`}
    empty="No recent evictions."
  />
);

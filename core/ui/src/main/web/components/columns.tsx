/** Columns that several server-paged lists share. */
import { formatPercentCell, shortenIds } from '../format';
import { RoleLink } from '../shell/links';
import { StatusBadge } from './badge';
import { Time } from './inline';
import { Meter } from './meter';
import type { Column } from './table';

export const statusColumn: Column<{ status: string; message?: string; details?: { phase?: string } }> = {
  id: 'status',
  title: 'Status',
  sortable: true,
  cell: ({ status, message, details }) => (
    <>
      <StatusBadge status={details?.phase ?? status} />
      <small class="two-lines" title={message}>
        {status !== 'finished' && shortenIds(message)}
      </small>
    </>
  ),
};

export const severityColumn: Column<{ status: string }> = { id: 'status', title: 'Severity', sortable: true, cell: (row) => <StatusBadge status={row.status} /> };

export const roleColumn: Column<{ role: string }> = { id: 'role', title: 'Role', sortable: true, cell: (row) => <RoleLink role={row.role} /> };

export const tasksColumn: Column<{ tasks: number }> = { id: 'tasks', title: 'Tasks', sortable: true, numeric: true, value: (row) => row.tasks };

export const shareColumn: Column<{ share: number }> = {
  id: 'share',
  title: 'Dominant share',
  sortable: true,
  cell: ({ share }) => (
    <div class="ratio">
      {formatPercentCell(share)}
      <Meter total={1} segments={[{ value: share, tone: 'info' }]} />
    </div>
  ),
};

export function timeColumn<R>(id: string, title: string, time: (row: R) => string | undefined): Column<R> {
  return { id, title, sortable: true, numeric: true, value: time, cell: (row) => <Time iso={time(row)} /> };
}

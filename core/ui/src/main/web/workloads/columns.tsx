/** What the lists of all workload kinds share. */
import { Plus } from 'lucide';
import { type Column, Icon, Ratio } from '../components';
import { useRights } from '../data/rights';
import { shortImage } from '../format';
import type { WorkloadRow } from '../schema';
import { workloadHref } from '../shell/links';
import { href } from '../shell/router';

export const workloadList = { path: '/moorage/v1/lists/workloads', defaultSort: 'status', rowKey: (row: WorkloadRow) => `${row.kind} ${row.id}` };

export const nameColumn: Column<WorkloadRow> = {
  id: 'id',
  title: 'Name',
  sortable: true,
  cell: ({ kind, id, details }) => (
    <>
      <a href={workloadHref(kind, id)}>{id}</a> {kind === 'pod' && <span class="count">pod</span>}
      {details.type === 'workflow' && <span class="count">workflow</span>}
      {kind !== 'pod' && <small class="one-line">{details.image ? shortImage(details.image) : details.command}</small>}
    </>
  ),
};

export const readyColumn: Column<WorkloadRow> = {
  id: 'ready',
  title: 'Ready',
  sortable: true,
  cell: ({ ready, desired }) => (ready + desired > 0 ? <Ratio value={ready} total={desired} tone="good" /> : '–'),
};

export function CreateLink({ kind, noun }: { kind: string; noun: string }) {
  return useRights().changesKind(kind) ? (
    <a class="button primary" href={href(['create'], { kind })}>
      <Icon icon={Plus} /> Create a {noun}
    </a>
  ) : null;
}

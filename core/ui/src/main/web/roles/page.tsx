import { DialogButton, Loaded, Notice, PageHeader, Ratio, Stat, StatusBadge, Table, Tabs, resourceNames, resourceTitle } from '../components';
import { listPath } from '../data/http';
import { useIdentity, useRoleRights } from '../data/rights';
import { useSummary } from '../data/summary';
import { useData } from '../data/use-data';
import { formatNumber, formatPercent, formatResource } from '../format';
import { FrameworkTable } from '../frameworks/list';
import type { Amounts, RolePage as RoleList, RoleRow } from '../schema';
import { TaskTable } from '../tasks/list';
import { EvictionTable } from '../usage/evictions';
import { UsagePlots } from '../usage/plots';
import { WorkloadTable } from '../workloads/list';
import { PriorityDialog, QuotaDialog, WeightDialog } from './dialogs';

/** Every valid name is a role, but the master lists only those that are configured or in use. */
const UNUSED: Omit<RoleRow, 'role'> = { status: 'idle', weight: 1, guarantees: {}, limits: {}, allocated: {}, share: 0, tasks: 0, frameworks: 0 };

function Overview({ role }: { role: RoleRow }) {
  const capacity = useSummary().data?.total ?? {};
  const against = (amounts: Amounts, tone?: 'good') => (name: string) =>
    amounts[name] === undefined ? <span class="muted">None</span> : <Ratio resource={name} value={role.allocated[name]} total={amounts[name]} tone={tone} />;
  return (
    <>
      <div class="stats">
        <Stat label="Dominant share" value={formatPercent(role.share)}>
          The largest share of any resource
        </Stat>
        <Stat label="Weight" value={formatNumber(role.weight)}>
          Relative to sibling roles
        </Stat>
        <Stat label="Priority" value={role.priority ?? 'Not set'}>
          {role.preemptible && 'Preemptible'}
        </Stat>
      </div>
      <Table
        title="Allocation and quota"
        rows={resourceNames(role.allocated, role.revocableInUse ?? {}, role.guarantees, role.limits)}
        rowKey={String}
        columns={[
          { id: 'name', title: 'Resource', value: resourceTitle },
          { id: 'allocated', title: 'Allocated', value: (name) => formatResource(name, role.allocated[name] ?? 0) },
          { id: 'revocable', title: 'Revocable', value: (name) => formatResource(name, role.revocableInUse?.[name] ?? 0) },
          { id: 'guarantee', title: 'Guarantee', cell: against(role.guarantees, 'good') },
          { id: 'limit', title: 'Limit', cell: against(role.limits) },
          { id: 'cluster', title: 'Cluster capacity', cell: against(capacity) },
        ]}
      />
      <UsagePlots role={role.role} />
    </>
  );
}

export function RolePage({ name }: { name: string }) {
  // A role sorts before its children.
  const result = useData<RoleList>(listPath('roles', { role: name, limit: 1 }));
  const listed = result.data?.items.find((row) => row.role === name);
  const role = listed ?? { ...UNUSED, role: name };
  const may = useRoleRights(name);
  const own = useIdentity().data?.roles ?? [];
  if (!listed && own.length > 0 && !own.some((one) => `${name}/`.startsWith(`${one}/`))) {
    return (
      <>
        <PageHeader title={name} parent={['Roles', '#/roles']} />
        <Loaded result={result}>{() => <Notice tone="info">Your token is confined to other roles, so this role is hidden.</Notice>}</Loaded>
      </>
    );
  }
  const tabs = [
    { id: 'overview', title: 'Overview', render: () => <Overview role={role} /> },
    { id: 'workloads', title: 'Workloads', render: () => <WorkloadTable role={name} /> },
    { id: 'tasks', title: 'Tasks', count: role.tasks, render: () => <TaskTable filter={{ role: name }} /> },
    { id: 'frameworks', title: 'Frameworks', count: role.frameworks, render: () => <FrameworkTable role={name} prefix="frameworks." /> },
    { id: 'evictions', title: 'Evictions', render: () => <EvictionTable filter={{ role: name }} /> },
  ];
  return (
    <>
      <PageHeader title={name} parent={['Roles', '#/roles']} status={result.data && <StatusBadge status={role.status} />} description={name === '*' && 'The default role.'}>
        {result.data && (
          <>
            {name !== '*' && may('setLimits') && <DialogButton text="Edit quota">{(close) => <QuotaDialog role={role} onClose={close} />}</DialogButton>}
            {may('setWeight') && <DialogButton text="Edit weight">{(close) => <WeightDialog role={role} onClose={close} />}</DialogButton>}
            {may('setPriority') && <DialogButton text="Edit priority">{(close) => <PriorityDialog role={role} onClose={close} />}</DialogButton>}
          </>
        )}
      </PageHeader>
      <Loaded result={result}>{() => <Tabs label="Role" tabs={tabs} />}</Loaded>
    </>
  );
}

/** Forms for a role's settings. An empty form removes the setting. */
import { Field, FormDialog, Table, resourceNames, resourceTitle, toast } from '../components';
import { apiPath, call } from '../data/http';
import { useRoleRights } from '../data/rights';
import { useSummary } from '../data/summary';
import { useData } from '../data/use-data';
import type { ClusterResourceList, RoleRow } from '../schema';

interface Props {
  role: RoleRow;
  onClose: () => void;
}

async function save(setting: string, { role }: RoleRow, body: object | undefined): Promise<void> {
  await call(body ? 'PUT' : 'DELETE', apiPath(setting, role), body);
  toast(`Role ${role} updated.`);
}

export function QuotaDialog({ role, onClose }: Props) {
  const ofCluster = useData<ClusterResourceList>('/moorage/v1/cluster-resources').data?.resources ?? [];
  const totals = { ...useSummary().data?.total, ...Object.fromEntries(ofCluster.map(({ name, total }) => [name, total])) };
  const names = resourceNames(totals, role.guarantees, role.limits).filter((name) => name !== 'ports');
  const setsGuarantees = useRoleRights(role.role)('setGuarantees');
  const submit = (values: FormData) => {
    const read = (side: string) =>
      Object.fromEntries(names.filter((name) => values.get(`${side}.${name}`)).map((name) => [name, Number(values.get(`${side}.${name}`))]));
    return save('quota', role, { guarantees: setsGuarantees ? read('guarantees') : undefined, limits: read('limits'), force: values.has('force') });
  };
  const column = (id: 'guarantees' | 'limits', title: string) => ({
    id,
    title,
    cell: (name: string) => (
      <input name={`${id}.${name}`} aria-label={`${title} of ${name}`} type="number" min={0} step="any" placeholder="None" readOnly={id === 'guarantees' && !setsGuarantees} defaultValue={role[id][name]?.toString()} />
    ),
  });
  const guarantees = setsGuarantees || Object.keys(role.guarantees).length > 0 ? [column('guarantees', 'Guarantee')] : [];
  const label = (name: string) => resourceTitle(name) + (name === 'mem' || name === 'disk' ? ' (MiB)' : '');
  return (
    <FormDialog title={`Quota of ${role.role}`} submit="Save quota" onSubmit={submit} onClose={onClose}>
      <p class="muted">A guarantee is held back for the role, and a limit caps its allocation. {setsGuarantees ? 'Clear every field to remove the quota.' : 'Only an administrator can change a guarantee.'}</p>
      <Table title="Quota" rows={names} rowKey={String} columns={[{ id: 'name', title: 'Resource', value: label }, ...guarantees, column('limits', 'Limit')]} />
      <label class="row">
        <input name="force" type="checkbox" /> Skip the checks against capacity and current use
      </label>
    </FormDialog>
  );
}

export function WeightDialog({ role, onClose }: Props) {
  const submit = (values: FormData) => save('weights', role, values.get('weight') ? { weight: Number(values.get('weight')) } : undefined);
  return (
    <FormDialog title={`Weight of ${role.role}`} submit="Save weight" onSubmit={submit} onClose={onClose}>
      <Field label="Weight" hint="Weight 2 gets twice the fair share of a sibling with weight 1. Leave empty for the default.">
        <input name="weight" type="number" min={0} step="any" defaultValue={String(role.weight)} />
      </Field>
    </FormDialog>
  );
}

export function PriorityDialog({ role, onClose }: Props) {
  const submit = (values: FormData) => {
    const preemptible = values.has('preemptible');
    return save('priorities', role, values.get('priority') || preemptible ? { priority: Number(values.get('priority')), preemptible } : undefined);
  };
  return (
    <FormDialog title={`Priority of ${role.role}`} submit="Save priority" onSubmit={submit} onClose={onClose}>
      <Field label="Priority" hint="From -1000 to 1000. Clear both fields to inherit from the parent role.">
        <input name="priority" type="number" min={-1000} max={1000} defaultValue={role.priority?.toString()} />
      </Field>
      <label class="row">
        <input name="preemptible" type="checkbox" defaultChecked={role.preemptible} /> Roles of higher priority may preempt its tasks
      </label>
    </FormDialog>
  );
}

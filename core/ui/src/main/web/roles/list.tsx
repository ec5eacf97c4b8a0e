import { type Column, DialogButton, Field, FormDialog, PageHeader, ServerTable, describeAmounts, resourceColumns, roleColumn, shareColumn, statusColumn, tasksColumn } from '../components';
import { useRights } from '../data/rights';
import type { RoleRow } from '../schema';
import { navigate } from '../shell/router';
import { ClusterResources } from './cluster-resources';

const COLUMNS: Column<RoleRow>[] = [
  roleColumn,
  statusColumn,
  shareColumn,
  { id: 'weight', title: 'Weight', sortable: true, numeric: true, value: (row) => row.weight },
  tasksColumn,
  ...resourceColumns<RoleRow>((row) => row.allocated),
  { id: 'revocable', title: 'Revocable', value: (row) => describeAmounts(row.revocableInUse ?? {}) || '–' },
  { id: 'guarantees', title: 'Guarantee', value: (row) => describeAmounts(row.guarantees) || '–' },
  { id: 'limits', title: 'Limit', value: (row) => describeAmounts(row.limits) || '–' },
];

function ConfigureButton() {
  const open = async (values: FormData) => navigate(['roles', String(values.get('role')).trim()]);
  return (
    <DialogButton class="primary" text="Configure a role">
      {(close) => (
        <FormDialog title="Configure a role" submit="Continue" onSubmit={open} onClose={close}>
          <Field label="Role name" hint="For example eng or eng/ci. A role is listed once it has a setting or is in use.">
            <input name="role" required />
          </Field>
        </FormDialog>
      )}
    </DialogButton>
  );
}

export function RolesPage() {
  const { may } = useRights();
  return (
    <>
      <PageHeader title="Roles" description="How the cluster is shared. A role's allocation includes its child roles.">
        {may('configureRoles') && <ConfigureButton />}
      </PageHeader>
      <ServerTable title="Roles" path="/moorage/v1/lists/roles" defaultSort="role" columns={COLUMNS} rowKey={(row) => row.role} empty="No roles are in use." />
      <ClusterResources />
    </>
  );
}

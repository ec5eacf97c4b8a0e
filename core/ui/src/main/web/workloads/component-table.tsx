import { useState } from 'preact/hooks';
import { ClientTable, DialogButton, Field, FormDialog, Ratio, toast, useOverride } from '../components';
import { call, withQuery } from '../data/http';
import { useRights } from '../data/rights';
import { useAction } from '../data/use-action';
import type { WorkloadComponent } from '../schema';

const scaleTo = (path: string, component: string, count: number, force: boolean) => call('PATCH', withQuery(path, { force }), { component, count });

function ScaleForm({ path, component: { name, desired } }: { path: string; component: WorkloadComponent }) {
  const [edited, setEdited] = useState<string>();
  const action = useAction();
  const scale = async (force: boolean) => {
    await scaleTo(path, name, Number(edited ?? desired), force);
    setEdited(undefined);
    return `Scaling ${name} to ${edited ?? desired}.`;
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void action.run(`Scale ${name}`, scale, { forceable: true });
  };
  return (
    <form class="row row-actions" onSubmit={submit}>
      <input type="number" min={0} required aria-label={`Count of ${name}`} value={edited ?? desired} onInput={(event) => setEdited(event.currentTarget.value)} />
      <button aria-label={`Scale ${name}`}>Scale</button>
    </form>
  );
}

interface ScaleProps {
  id: string;
  noun: string;
  path: string;
  component: WorkloadComponent;
  advice: string;
}

function ScaleDialog({ id, noun, path, component: { name, desired }, advice, onClose }: ScaleProps & { onClose: () => void }) {
  const [count, setCount] = useState(String(desired));
  const override = useOverride();
  const submit = () => override.attempt((force) => scaleTo(path, name, Number(count), force)).then(() => toast(`Scaling to ${count}.`));
  return (
    <FormDialog title={`Scale ${id}`} submit={`Scale ${noun}`} onSubmit={submit} onClose={onClose}>
      <Field label={`Number of ${name}`} hint={advice}>
        <input type="number" min={0} step={1} required value={count} onInput={(event) => setCount(event.currentTarget.value)} />
      </Field>
      {override.checkbox}
    </FormDialog>
  );
}

export const ScaleButton = (props: ScaleProps) => <DialogButton text="Scale">{(close) => <ScaleDialog {...props} onClose={close} />}</DialogButton>;

export function ComponentTable({ kind, components, path }: { kind: string; components: WorkloadComponent[]; path: string }) {
  const editable = useRights().changesKind(kind);
  const count = (row: WorkloadComponent) => (row.scalable ? <ScaleForm path={path} component={row} /> : <span class="muted">Not scalable</span>);
  return (
    <ClientTable
      title="Components"
      prefix="components."
      rows={components}
      rowKey={(row) => row.name}
      columns={[
        { id: 'name', title: 'Component', value: (row) => row.name },
        { id: 'ready', title: 'Ready', value: (row) => row.ready, cell: (row) => <Ratio value={row.ready} total={row.desired} tone="good" /> },
        { id: 'count', title: 'Count', value: (row) => row.desired, cell: editable ? count : undefined },
      ]}
    />
  );
}

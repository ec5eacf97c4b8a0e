import { useState } from 'preact/hooks';
import { ClientTable, Ratio } from '../components';
import { call, withQuery } from '../data/http';
import { useAction } from '../data/use-action';
import type { WorkloadComponent } from '../schema';

function ScaleForm({ path, component: { name, desired } }: { path: string; component: WorkloadComponent }) {
  const [edited, setEdited] = useState<string>();
  const action = useAction();
  const scale = async (force: boolean) => {
    await call('PATCH', withQuery(path, { force }), { component: name, count: Number(edited ?? desired) });
    setEdited(undefined);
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

export function ComponentTable({ components, path, editable }: { components: WorkloadComponent[]; path: string; editable: boolean }) {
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

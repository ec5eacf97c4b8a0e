/** The actions that a workload's kind declares, and their latest runs. */
import { DialogButton, Field, FormDialog, StatusBadge, Table, Time, toast } from '../components';
import { call, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import type { ActionRun, WorkloadActions } from '../schema';

type Action = WorkloadActions['actions'][number];

export const useActions = (path: string) => useData<WorkloadActions>(withQuery(path, { view: 'actions' }));

const titleOf = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ');

/** Throws if the action has failed at once. */
export async function runAction(path: string, action: string, values: object): Promise<void> {
  const { state, message } = await call<ActionRun>('POST', withQuery(path, { action, confirm: true }), values);
  if (state === 'FAILED') throw new Error(message);
  toast(message || `${titleOf(action)}: ${state === 'RUNNING' ? 'started' : 'done'}.`);
}

/** A parameter that cannot be text is written as JSON. The master reports a value that does not fit. */
function parse(text: string, schema: unknown): unknown {
  const types = JSON.stringify(schema ?? {});
  if (types.includes('"type":"string"') && !/^[[{]/.test(text)) return text;
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function ActionDialog({ id, path, action, onClose }: { id: string; path: string; action: Action; onClose: () => void }) {
  const schemas = (action.schema.properties ?? {}) as Record<string, unknown>;
  const parameters = action.parameters.filter((parameter) => parameter.path in schemas);
  const submit = (form: FormData) => {
    const given = parameters.map(({ path: name }): [string, string] => [name, String(form.get(name) ?? '').trim()]).filter(([, text]) => text);
    return runAction(path, action.name, Object.fromEntries(given.map(([name, text]) => [name, parse(text, schemas[name])])));
  };
  const title = titleOf(action.name);
  return (
    <FormDialog title={`${title} ${id}`} submit={`${title} workload`} danger={Boolean(action.confirmation)} onSubmit={submit} onClose={onClose}>
      <p>{action.description}</p>
      {action.confirmation && <p>{action.confirmation}</p>}
      {parameters.map(({ path: name, description, default: byDefault }) => (
        <Field key={name} label={name} hint={description}>
          <input name={name} required={byDefault === 'required'} placeholder={byDefault === 'required' ? '' : byDefault} />
        </Field>
      ))}
    </FormDialog>
  );
}

/** Offers only what the master would accept now. A rollback starts from the versions, which show what it changes. */
export function ActionButtons({ id, path }: { id: string; path: string }) {
  const actions = useActions(path).data?.actions.filter(({ name, available }) => available && name !== 'rollback') ?? [];
  return (
    <>
      {actions.map((action) => (
        <DialogButton key={action.name} text={titleOf(action.name)}>
          {(close) => <ActionDialog id={id} path={path} action={action} onClose={close} />}
        </DialogButton>
      ))}
    </>
  );
}

export function ActionRuns({ runs }: { runs: ActionRun[] }) {
  return (
    <Table
      title="Recent actions"
      rows={runs}
      rowKey={({ run }) => run}
      columns={[
        { id: 'action', title: 'Action', value: ({ action }) => action },
        { id: 'state', title: 'State', cell: ({ state }) => <StatusBadge status={state} /> },
        { id: 'startedAt', title: 'Started', cell: ({ startedAt }) => <Time iso={startedAt} /> },
        { id: 'author', title: 'By', value: ({ author }) => author },
        { id: 'message', title: 'Message', value: ({ message }) => message },
      ]}
    />
  );
}

/** The actions that a workload's kind declares, and their latest runs. */
import { useState } from 'preact/hooks';
import { ActionButton, DialogButton, Field, FormDialog, StatusBadge, Table, Time, toast, useOverride } from '../components';
import { apiPath, call, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import type { ActionRun, PageButton, WorkloadActions } from '../schema';
import { workloadHref } from '../shell/links';

type Action = WorkloadActions['actions'][number];

export const useActions = (path: string) => useData<WorkloadActions>(withQuery(path, { view: 'actions' }));

const titleOf = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ');

/** Throws if the action has failed at once. */
async function startAction(path: string, action: string, values: object, force?: boolean): Promise<ActionRun> {
  const run = await call<ActionRun>('POST', withQuery(path, { action, confirm: true, force }), values);
  if (run.state === 'FAILED') throw new Error(run.message);
  return run;
}

const outcomeOf = ({ action, message, state }: ActionRun): string => message || `${titleOf(action)}: ${state === 'RUNNING' ? 'started' : 'done'}.`;

export async function runAction(path: string, action: string, values: object, force?: boolean): Promise<ActionRun> {
  const run = await startAction(path, action, values, force);
  toast(outcomeOf(run));
  return run;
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

function ActionDialog({ id, noun, path, action, onClose }: { id: string; noun: string; path: string; action: Action; onClose: () => void }) {
  const schemas = (action.schema.properties ?? {}) as Record<string, unknown>;
  const parameters = action.parameters.filter((parameter) => parameter.path in schemas);
  const override = useOverride();
  const submit = (form: FormData) => {
    const given = parameters.map(({ path: name }): [string, string] => [name, String(form.get(name) ?? '').trim()]).filter(([, text]) => text);
    const values = Object.fromEntries(given.map(([name, text]) => [name, parse(text, schemas[name])]));
    return override.attempt((force) => runAction(path, action.name, values, force));
  };
  const title = titleOf(action.name);
  return (
    <FormDialog title={`${title} ${id}`} submit={`${title} ${noun}`} danger={Boolean(action.confirmation)} onSubmit={submit} onClose={onClose}>
      <p>{action.description}</p>
      {action.confirmation && <p>{action.confirmation}</p>}
      {parameters.map(({ path: name, description, default: byDefault }) => (
        <Field key={name} label={name} hint={description}>
          <input name={name} required={byDefault === 'required'} placeholder={byDefault === 'required' ? '' : byDefault} />
        </Field>
      ))}
      {override.checkbox}
    </FormDialog>
  );
}

/** Offers only what the master would accept now. A rollback has its own button, which shows what it changes. */
export function ActionButtons({ except = [], ...target }: { id: string; noun: string; path: string; except?: string[] }) {
  const actions = useActions(target.path).data?.actions.filter(({ name, available }) => available && ![...except, 'rollback'].includes(name)) ?? [];
  return (
    <>
      {actions.map((action) => (
        <DialogButton key={action.name} text={titleOf(action.name)}>
          {(close) => <ActionDialog {...target} action={action} onClose={close} />}
        </DialogButton>
      ))}
    </>
  );
}

/** Reads one NAME=VALUE per line. */
export const parsePairs = (text: string): [string, string][] => text.split(/\r?\n/).filter((line) => line.trim()).map(parsePair);

function parsePair(line: string): [string, string] {
  const equals = line.indexOf('=');
  if (equals < 0) throw new Error(`Write “${line}” as NAME=VALUE.`);
  return [line.slice(0, equals).trim(), line.slice(equals + 1)];
}

function argumentsOf({ arguments: fixed, inputs = [] }: PageButton, form: FormData): object {
  const values = new Map<string, unknown>(Object.entries(fixed ?? {}));
  inputs.forEach(({ argument, type, default: preset }, index) => {
    // A form rewrites line breaks, so an untouched default is left to the action.
    const text = String(form.get(`input${index}`)).replaceAll('\r\n', '\n');
    if (text === preset?.replace(/\r\n?/g, '\n')) return;
    const value = type === 'PAIRS' ? Object.fromEntries(parsePairs(text)) : text;
    const [name = '', ...key] = argument.split('.');
    values.set(name, key.length > 0 ? { ...(values.get(name) as object), [key.join('.')]: value } : value);
  });
  return Object.fromEntries(values);
}

/** Keeps the options that it opened with, so that a refresh cannot change what the user has chosen. */
function Choice({ name, label, options }: { name: string; label: string; options: { value: string; text: string }[] }) {
  const [shown] = useState(options);
  return (
    <Field label={label}>
      <select name={name}>{shown.map(({ value, text }) => <option value={value}>{text}</option>)}</select>
    </Field>
  );
}

/** A button that a page declares. */
export function DeclaredButton({ kind, id, button, small }: { kind: string; id: string; button: PageButton; small?: boolean }) {
  const { text, action, label = text, explanation, submit = text, inputs = [] } = button;
  const path = apiPath('workloads', kind, button.id ?? id);
  const classes = small ? 'small' : undefined;
  if (!explanation && inputs.length === 0) {
    return (
      <ActionButton label={label} class={classes} run={() => startAction(path, action, button.arguments ?? {}).then(outcomeOf)}>
        {text}
      </ActionButton>
    );
  }
  const send = async (form: FormData) => {
    const { output } = await runAction(path, action, argumentsOf(button, form));
    const next = output?.created ?? output?.id;
    if (typeof next === 'string') location.hash = workloadHref(kind, next);
  };
  const field = ({ label: name, type, default: preset, options }: (typeof inputs)[number], index: number) => {
    if (options) return <Choice key={index} name={`input${index}`} label={name} options={options} />;
    const control = { name: `input${index}`, class: 'mono', spellcheck: false, required: preset === undefined, defaultValue: preset };
    return (
      <Field key={index} label={name} hint={type === 'PAIRS' && 'One NAME=VALUE per line.'}>
        {type === 'PAIRS' || /[\r\n]/.test(preset ?? '') ? <textarea {...control} rows={4} /> : type === 'DATE' ? <input {...control} type="date" /> : <input {...control} />}
      </Field>
    );
  };
  return (
    <DialogButton text={text} label={label} class={classes}>
      {(close) => (
        <FormDialog title={button.label ?? `${text}: ${id}`} submit={submit} onSubmit={send} onClose={close}>
          <p>{explanation}</p>
          {inputs.map(field)}
        </FormDialog>
      )}
    </DialogButton>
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

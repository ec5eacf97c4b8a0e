/** Workflows and jobs that are stored once and run by name. */
import { ActionButton, ClientTable, type Column, DialogButton, Field, FormDialog, Loaded, MayChange, PageHeader, Section, Tabs, roleColumn, withActions } from '../components';
import { call } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { KINDS } from '../editor/definitions';
import { DefinitionView } from '../editor/view';
import type { StoredBatch, SubmittedBatch, WholeStoredBatch } from '../schema';
import { RoleLink } from '../shell/links';
import { href, navigate } from '../shell/router';
import { STORED_PATH, storedPath } from './api';
import { batchFacts } from './facts';
import { BatchTable } from './table';

const POLL = { intervalMillis: 10_000 };

function RunDialog({ stored: { id, parameters }, onClose }: { stored: StoredBatch; onClose: () => void }) {
  const submit = async (form: FormData) => {
    // A form rewrites line breaks, so an untouched default is left to the server.
    const values = parameters.flatMap(({ name, default: preset }, index) => {
      const value = String(form.get(`parameter${index}`)).replaceAll('\r\n', '\n');
      return value === preset?.replace(/\r\n?/g, '\n') ? [] : [[name, value]];
    });
    const run = await call<SubmittedBatch>('POST', `${storedPath(id)}/runs`, { parameters: Object.fromEntries(values) });
    navigate(['batches', run.id]);
  };
  return (
    <FormDialog title={`Run ${id}`} submit="Start run" onSubmit={submit} onClose={onClose}>
      <p class="muted">The run gets its own ID. {parameters.length > 0 && 'Its tasks receive these values as environment variables.'}</p>
      {parameters.map(({ name, default: preset }, index) => {
        const control = { name: `parameter${index}`, class: 'mono', spellcheck: false, required: preset === undefined, defaultValue: preset };
        return (
          <Field key={name} label={name} hint={preset === undefined && 'Required.'}>
            {/[\r\n]/.test(preset ?? '') ? <textarea {...control} rows={4} /> : <input {...control} />}
          </Field>
        );
      })}
    </FormDialog>
  );
}

const RunButton = ({ stored, class: classes }: { stored: StoredBatch; class: string }) => (
  <DialogButton text="Run" label={`Run ${stored.id}`} class={classes}>
    {(close) => <RunDialog stored={stored} onClose={close} />}
  </DialogButton>
);

const COLUMNS: Column<StoredBatch>[] = [
  { id: 'id', title: 'Name', value: ({ id }) => id, cell: ({ id }) => <a href={href(['stored', id])}>{id}</a> },
  { id: 'parameters', title: 'Parameters', value: ({ parameters }) => parameters.map(({ name }) => name).join(', ') || '–' },
  { ...roleColumn, value: ({ role }) => role },
  { id: 'actions', title: 'Actions', numeric: true, cell: (stored) => <RunButton stored={stored} class="small" /> },
];

export function StoredList() {
  const stored = useData<{ stored: StoredBatch[] }>(STORED_PATH, POLL).data?.stored ?? [];
  const columns = withActions(useRights().changesKind('batch'), COLUMNS);
  return stored.length === 0 ? null : (
    <Section title="Stored workflows">
      <ClientTable title="Stored workflows" prefix="stored." defaultSort="id" columns={columns} rows={stored} rowKey={({ id }) => id} />
    </Section>
  );
}

function Controls({ stored }: { stored: StoredBatch }) {
  const { id } = stored;
  return (
    <>
      <RunButton stored={stored} class="primary" />
      <a class="button" href={href(['stored', id, 'edit'])}>
        Edit
      </a>
      <ActionButton
        label="Remove"
        class="danger"
        question={{ title: `Remove ${id}?`, text: 'The definition will be deleted. Its runs are kept.', action: 'Remove definition' }}
        run={() => call('DELETE', storedPath(id)).then(() => navigate(['batches']))}
      />
    </>
  );
}

export function StoredPage({ id }: { id: string }) {
  const result = useData<WholeStoredBatch>(storedPath(id), POLL);
  const { data } = result;
  const runs = () => (
    <>
      <p class="muted">Jobs whose ID starts with “{id}-”.</p>
      <BatchTable title="Runs" idPrefix={`${id}-`} empty="No runs." />
    </>
  );
  const definition = () => <DefinitionView key={JSON.stringify(data)} kind="stored" id={id} facts={batchFacts} />;
  return (
    <>
      <PageHeader title={id} parent={KINDS.stored.list} description={data && ['Stored workflow, role ', <RoleLink role={data.role} />]}>
        {data && (
          <MayChange kind="batch">
            <Controls stored={data} />
          </MayChange>
        )}
      </PageHeader>
      <Loaded result={result}>
        {() => (
          <Tabs
            label="Stored workflow"
            tabs={[
              { id: 'runs', title: 'Runs', render: runs },
              { id: 'definition', title: 'Definition', render: definition },
            ]}
          />
        )}
      </Loaded>
    </>
  );
}

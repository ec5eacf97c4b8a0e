/** Deploys a directory or a tar archive, for a kind that accepts archives. */
import { useState } from 'preact/hooks';
import { DialogButton, Field, FormDialog } from '../components';
import { apiPath, fetchOk, withQuery } from '../data/http';
import { workloadHref } from '../shell/links';
import { parsePairs } from './actions';
import { packDirectory } from './tar';

const LABEL = '[a-z0-9]([a-z0-9\\-]*[a-z0-9])?';

interface Props {
  kind: string;
  /** The workload to replace, and its role. */
  id?: string;
  role?: string;
}

/** A file input is not read from the form's data, whose files lose their relative paths. */
function UploadDialog({ kind, id = '', role, onClose }: Props & { onClose: () => void }) {
  const [directory, setDirectory] = useState(true);
  const [files, setFiles] = useState<File[]>([]);
  const [[name, environment]] = useState(id.split('/'));
  const submit = async (form: FormData) => {
    const text = (field: string) => String(form.get(field) ?? '').trim();
    const target = [text('name'), text('environment')].filter(Boolean);
    const variables = parsePairs(String(form.get('variables'))).map(([key, value]) => [`variables.${key}`, value]);
    const path = withQuery(apiPath('workloads', kind, ...target), { path: text('path'), role: text('role'), prune: form.has('prune') });
    const body = directory ? await packDirectory(files) : files[0];
    // An empty variable is a value too, which withQuery would drop.
    await fetchOk([path, String(new URLSearchParams(variables))].filter(Boolean).join('&'), { method: 'PUT', headers: { 'content-type': 'application/x-tar', 'x-moor-client': 'console' }, body });
    location.hash = workloadHref(kind, target.join('/'));
  };
  const source = directory ? { webkitdirectory: true } : { accept: '.tar,.tgz,.gz' };
  return (
    <FormDialog title="Deploy" submit="Deploy files" onSubmit={submit} onClose={onClose}>
      <div class="row">
        <div class="segmented" role="group" aria-label="Source">
          {[true, false].map((choice) => (
            <button type="button" aria-pressed={choice === directory} onClick={() => setDirectory(choice)}>
              {choice ? 'Directory' : 'Tar archive'}
            </button>
          ))}
        </div>
      </div>
      <Field label="Files" hint={directory ? 'Everything except .git and .env files is uploaded.' : 'It may be compressed with gzip.'}>
        <input key={String(directory)} type="file" required {...source} onChange={(event) => setFiles([...(event.currentTarget.files ?? [])])} />
      </Field>
      <Field label="Name" hint="Lower-case letters, digits and inner hyphens.">
        <input name="name" required pattern={LABEL} defaultValue={name} />
      </Field>
      <Field label="Environment" hint="Optional: a separate copy, such as staging.">
        <input name="environment" pattern={LABEL} defaultValue={environment} />
      </Field>
      <Field label="Path" hint="Optional: the directory or file with the definitions, such as deploy.">
        <input name="path" class="mono" />
      </Field>
      <Field label="Role" hint="Optional. By default, that of your token.">
        <input name="role" defaultValue={role === '*' ? '' : role} />
      </Field>
      <Field label="Variables" hint="One NAME=VALUE per line.">
        <textarea name="variables" class="mono" rows={2} spellcheck={false} />
      </Field>
      <label>
        <input type="checkbox" name="prune" /> Remove the parts that the files no longer define
      </label>
    </FormDialog>
  );
}

export function UploadButton(props: Props) {
  return (
    <DialogButton text="Deploy" class={props.id ? undefined : 'primary'}>
      {(close) => <UploadDialog {...props} onClose={close} />}
    </DialogButton>
  );
}

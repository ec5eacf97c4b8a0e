import { FormDialog, useOverride } from '../components';
import { ApiError } from '../data/http';
import { Changes } from './changes';
import { CodeView } from './code';
import type { Stored } from './definitions';
import type { Accepted } from './validation';

interface Props {
  base?: Stored;
  accepted: Accepted;
  onApplied: (kind: string, id: string) => void;
  onConflict: () => void;
  onClose: () => void;
}

/** Shows what a draft changes, and applies it. */
export function ReviewDialog({ base, accepted: { syntax, definition, preview }, onApplied, onConflict, onClose }: Props) {
  const override = useOverride();
  const id = preview.id ?? String(preview.definition[syntax.idField]);
  const before = preview.before ?? base?.definition;
  const apply = async () => {
    try {
      await override.attempt((force) => syntax.write(definition, { base, force }));
      onApplied(syntax.kindOf(definition), id);
    } catch (error) {
      if (error instanceof ApiError && error.status === 412) onConflict();
      else throw error;
    }
  };
  return (
    <FormDialog
      wide
      title={`${base ? 'Update' : 'Create'} ${id}`}
      submit={base ? 'Apply changes' : 'Create'}
      onSubmit={apply}
      onClose={onClose}
    >
      <p class="muted">
        {base ? 'These are the differences from the current definition.' : `This is the complete definition${syntax.showsDefaults ? ', including defaults' : ''}.`}
      </p>
      {before ? <Changes label="Changes" before={before} after={preview.definition} /> : <CodeView label="Changes" value={preview.definition} />}
      {preview.warnings?.map((warning) => <p key={warning}>{warning}</p>)}
      {!!preview.corrected?.length && <p>Corrected steps: {preview.corrected.join(', ')}. The steps that depend on them lose their results.</p>}
      {override.checkbox}
    </FormDialog>
  );
}

import { FormDialog } from '../components';
import { ApiError } from '../data/http';
import { useOverride } from '../services/override';
import { CodeView } from './code';
import { type DefinitionKind, type Stored, pageFor, writeDefinition } from './definitions';
import { isNative } from './native';
import type { Accepted } from './validation';

interface Props {
  kind: DefinitionKind;
  base?: Stored;
  accepted: Accepted;
  onApplied: (page: string[], id: string) => void;
  onConflict: () => void;
  onClose: () => void;
}

/** Shows what a draft changes, and applies it. */
export function ReviewDialog({ kind, base, accepted: { definition, preview }, onApplied, onConflict, onClose }: Props) {
  const override = useOverride();
  const id = preview.id ?? String(preview.definition[kind.idField]);
  const apply = async () => {
    try {
      await override.attempt((force) => writeDefinition(kind, definition, { base, force }));
      onApplied(pageFor(kind, definition, base), id);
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
        {base ? 'These are the differences from the current definition.' : `This is the complete definition${kind.format === 'pool' && !isNative(preview.definition) ? '' : ', including defaults'}.`}
      </p>
      <CodeView label="Changes" value={preview.definition} before={preview.before ?? base?.definition} />
      {preview.warnings?.map((warning) => <p key={warning}>{warning}</p>)}
      {!!preview.corrected?.length && <p>Corrected steps: {preview.corrected.join(', ')}. The steps that depend on them lose their results.</p>}
      {override.checkbox}
    </FormDialog>
  );
}

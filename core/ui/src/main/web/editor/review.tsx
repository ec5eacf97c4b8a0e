import { FormDialog } from '../components';
import { ApiError } from '../data/http';
import { useOverride } from '../services/override';
import { CodeView } from './code';
import { type DefinitionKind, type Stored, writeDefinition } from './definitions';
import type { Draft } from './drafts';
import { pretty } from './json';

interface Props {
  kind: DefinitionKind;
  draft: Draft;
  preview: Stored;
  onApplied: (id: string) => void;
  onConflict: () => void;
  onClose: () => void;
}

/** Shows what a draft changes, and applies it. */
export function ReviewDialog({ kind, draft: { text, base }, preview, onApplied, onConflict, onClose }: Props) {
  const override = useOverride();
  const id = String(preview.definition[kind.idField]);
  const apply = async () => {
    try {
      await override.attempt((force) => writeDefinition(kind, JSON.parse(text), { revision: base?.revision, force }));
      onApplied(id);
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
        {base ? 'These are the differences from the current definition.' : 'This is the complete definition, including defaults.'}
      </p>
      <CodeView label="Changes" text={pretty(preview.definition)} original={base && pretty(base.definition)} />
      {override.checkbox}
    </FormDialog>
  );
}

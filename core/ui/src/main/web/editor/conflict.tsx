import { Notice } from '../components';
import { toEditableText } from '../definitions/writer';
import { CodeView } from './code';
import type { DefinitionKind, Stored } from './definitions';
import type { Draft } from './drafts';
import { merge } from './json';
import { isNative, readTyped } from './native';
import { useStored } from './use-stored';

interface Props {
  kind: DefinitionKind;
  base: Stored;
  text: string;
  onResolve: (draft: Draft) => void;
}

/** Shows what happened to a definition while it was being edited, and offers ways to continue. */
export function Conflict({ kind, base, text, onResolve }: Props) {
  const { data: latest, error } = useStored(kind, String(base.definition[kind.idField] ?? base.definition.id));
  if (!latest || error?.status === 404) {
    return error && error.status < 500 ? (
      <Notice tone="warn">
        This workload was removed while you were editing it.{' '}
        <button type="button" class="link" onClick={() => onResolve({ text })}>
          Create it again
        </button>
      </Notice>
    ) : null;
  }
  const continueWith = (definition: unknown) => onResolve({ base: latest, text: toEditableText(definition, kind.format) });
  const mergeEdit = async () => {
    const mine = (await readTyped(text, kind.format)).definition;
    // The edit or the concurrent change may have converted the workload.
    const comparable = ({ definition, described }: Stored) => (isNative(mine) && described ? described.definition : definition);
    continueWith(merge(comparable(base), mine, comparable(latest)));
  };
  const mergeable = isNative(base.definition) || !isNative(latest.definition);
  return (
    <Notice tone="warn">
      <div class="section">
        <p>
          <strong>This definition was changed while you were editing it.</strong> Your edit has not been applied. Merging keeps the changes
          below, except in fields and lists that you also changed. You can review the result.
        </p>
        <CodeView label="Concurrent changes" before={base.definition} value={latest.definition} />
        <div class="row">
          <button type="button" class="primary" disabled={!mergeable} onClick={mergeEdit}>
            Merge with my edit
          </button>
          <button type="button" onClick={() => continueWith(latest.definition)}>
            Discard my edit
          </button>
        </div>
      </div>
    </Notice>
  );
}

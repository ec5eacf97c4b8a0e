import { Notice } from '../components';
import { readText } from '../definitions/reader';
import { toEditableText } from '../definitions/writer';
import { Changes } from './changes';
import { type Stored, syntaxOf } from './definitions';
import type { Draft } from './drafts';
import { merge } from './json';
import { useStored } from './use-stored';

interface Props {
  kind: string;
  base: Stored;
  text: string;
  onResolve: (draft: Draft) => void;
}

/** Shows what happened to a definition while it was being edited, and offers ways to continue. */
export function Conflict({ kind, base, text, onResolve }: Props) {
  const { data: latest, error } = useStored(kind, String(base.definition[syntaxOf(kind, base.definition).idField]));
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
  const continueWith = (definition: unknown) => onResolve({ base: latest, text: toEditableText(definition, kind) });
  const syntax = syntaxOf(kind, readText(text, kind).definition ?? base.definition);
  const theirs = syntax.express(latest);
  const mergeEdit = async () => continueWith(merge(syntax.express(base), (await syntax.read(text, kind)).definition, theirs));
  return (
    <Notice tone="warn">
      <div class="section">
        <p>
          <strong>This definition was changed while you were editing it.</strong> Your edit has not been applied. Merging keeps the changes
          below, except in fields and lists that you also changed. You can review the result.
        </p>
        <Changes label="Concurrent changes" before={base.definition} after={latest.definition} />
        <div class="row">
          <button type="button" class="primary" disabled={!theirs} onClick={mergeEdit}>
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

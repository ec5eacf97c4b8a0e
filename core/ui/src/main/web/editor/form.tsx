/** The editor of a definition, with its validation results. */
import { useState } from 'preact/hooks';
import { Badge, Card, type Tone, confirm, toast } from '../components';
import type { Problem } from '../definitions/syntax';
import { toEditableText } from '../definitions/writer';
import { workloadHref } from '../shell/links';
import { CodeEditor } from './code';
import { Conflict } from './conflict';
import type { Definition, Stored } from './definitions';
import { useDraft } from './drafts';
import { FieldList, useFields } from './field-list';
import { pretty } from './json';
import { NextRuns } from './next-runs';
import { ReviewDialog } from './review';
import { type Accepted, type Validation, useValidation } from './validation';

const STATES: Record<Validation['state'], [Tone, string]> = {
  checking: ['neutral', 'Checking the definition…'],
  valid: ['good', 'The master accepts this definition. Nothing changes until you confirm the review.'],
  invalid: ['bad', 'Fix these problems to continue.'],
  conflict: ['warn', 'Resolve the conflict to continue.'],
  offline: ['warn', 'Cannot reach the master. Your edit is kept, and is checked when the master returns.'],
};

interface Props {
  kind: string;
  draftKey: string;
  /** A definition, or its text. */
  initial: Definition | string;
  /** The stored definition, unless the workload is new. */
  base?: Stored;
  /** Where Cancel leads. */
  back: string;
}

export function DefinitionForm({ kind, draftKey, initial, base, back }: Props) {
  const { draft, edited, update, discard } = useDraft(draftKey, () => ({ base, text: typeof initial === 'string' ? initial : toEditableText(initial, kind) }));
  const { state, problems, accepted } = useValidation(kind, draft);
  const fields = useFields(draft.text);
  const [selection, select] = useState<Problem>();
  const [reviewed, review] = useState<Accepted>();
  const preview = accepted?.preview;
  const unchanged = preview && !(preview.changed ?? pretty(preview.definition) !== pretty(draft.base?.definition));
  const [tone, advice] = STATES[state];

  const cancel = async () => {
    if (edited && !(await confirm({ title: 'Discard your changes?', text: 'They have not been applied.', action: 'Discard changes' })))
      return;
    discard();
    location.hash = back;
  };
  const applied = (created: string, id: string) => {
    discard();
    toast(`${draft.base ? 'Updated' : 'Created'} ${id}.`);
    location.hash = workloadHref(created, id);
  };
  return (
    <>
      {state === 'conflict' && draft.base && <Conflict kind={kind} base={draft.base} text={draft.text} onResolve={update} />}
      <div class="editor-layout">
        <CodeEditor text={draft.text} schema={fields?.schema} problems={problems} selection={selection} onChange={(text) => update({ ...draft, text })} />
        <div class="stack">
          <Card title="Validation" actions={<Badge tone={tone}>{state}</Badge>}>
            <p class="muted" role="status">
              {unchanged ? 'No changes to apply.' : advice}
            </p>
            {problems.map((problem) => (
              <button
                type="button"
                class={`editor-problem tone-${problem.severity === 'error' ? 'bad' : 'warn'}`}
                onClick={() => select({ ...problem })}
              >
                {problem.where && <code>{problem.where}</code>} {problem.message}
              </button>
            ))}
            <div class="row">
              <button type="button" class="primary" disabled={!preview || unchanged} onClick={() => review(accepted)}>
                Review
              </button>
              <button type="button" onClick={cancel}>
                Cancel
              </button>
            </div>
          </Card>
          {preview?.nextSlots && <NextRuns slots={preview.nextSlots} />}
          {fields && <FieldList fields={fields} />}
        </div>
      </div>
      {reviewed && (
        <ReviewDialog
          base={draft.base}
          accepted={reviewed}
          onApplied={applied}
          onConflict={() => update({ ...draft })}
          onClose={() => review(undefined)}
        />
      )}
    </>
  );
}

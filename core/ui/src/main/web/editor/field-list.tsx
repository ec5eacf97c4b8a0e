/** The reference of the fields that a text in the format `moorage: 1` can have. */
import { useEffect, useState } from 'preact/hooks';
import { Card } from '../components';
import { knownKinds } from '../workloads/kinds';
import { type KindFields, loadFields } from './format';

/** Finds the kind without a parser, so that the fields stay while the text is invalid. */
export function useFields(text: string): KindFields | undefined {
  const kind = /^\{?\s*"?moorage"?:/m.test(text) ? /^(?:kind|\s*"kind"): *["']?([\w-]+)/m.exec(text)?.[1] : undefined;
  const claimed = knownKinds().find(({ formats, selectedBy }) => formats.includes(kind ?? '') && text.split('\n').some((line) => line.startsWith(`${selectedBy}:`) || line.trim().startsWith(`"${selectedBy}":`)))?.selectedBy;
  const [fields, setFields] = useState<KindFields>();
  useEffect(() => {
    let current = true;
    // The validation reports a kind that cannot be loaded.
    void loadFields({ kind, ...(claimed && { [claimed]: true }) })
      .catch(() => undefined)
      .then((found) => current && setFields(found));
    return () => void (current = false);
  }, [kind, claimed]);
  return fields;
}

export function FieldList({ fields: { rows } }: { fields: KindFields }) {
  const [filter, setFilter] = useState('');
  const wanted = filter.trim().toLowerCase();
  const shown = rows.filter(({ path, description }) => (wanted ? `${path} ${description}`.toLowerCase().includes(wanted) : !path.includes('.')));
  return (
    <Card title="Fields">
      <p class="muted">An omitted field has its default. Ctrl+Space completes a field.</p>
      <input type="search" aria-label="Find a field" placeholder="Find a field" value={filter} onInput={(event) => setFilter(event.currentTarget.value)} />
      <dl class="field-list" tabIndex={0} aria-label="Field reference">
        {shown.map((row) => (
          <div key={row.path}>
            <dt>
              <code>{row.path}</code> <span class="muted">{[row.type, row.default && (row.default === 'required' ? row.default : `default ${row.default}`)].filter(Boolean).join(', ')}</span>
            </dt>
            <dd>{row.description}</dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}

/** The master's routes for definitions in the format `moorage: 1`. */
import { ApiError, apiPath, call, withQuery } from '../data/http';
import { readText } from '../definitions/reader';
import type { Schema } from '../definitions/schema';
import { findKind, knownKinds } from '../workloads/kinds';
import type { Definition, Stored, Syntax } from './definitions';

/** A workload in the format. One that is defined in the older syntax is `converted`, except for the settings in `lost`. */
export interface Described {
  definition: Definition;
  complete: Definition;
  converted: boolean;
  lost: string[];
  revision: string;
}

export interface FieldRow {
  path: string;
  type: string;
  default: string;
  description: string;
}

export interface KindFields {
  rows: FieldRow[];
  schema: Schema;
}

interface FieldsResponse {
  fields: Record<string, FieldRow[]>;
  schema: { allOf: { if: { properties: { kind: { const: string } } }; then: Schema }[] };
}

interface Submitted {
  id: string;
  changed: boolean;
  warnings: string[];
  before?: Definition;
  after?: Definition;
}

/** The kind that reads a definition. Among several, one that claims a field of the definition goes first. */
function kindOf(definition: Definition): string {
  const readers = knownKinds().filter(({ formats }) => formats.includes(String(definition.kind)));
  const chosen = readers.find(({ selectedBy }) => selectedBy && definition[selectedBy] != null) ?? readers.find(({ selectedBy }) => !selectedBy) ?? readers[0];
  return chosen?.kind ?? String(definition.kind);
}

export const describedPath = (route: string, id: string): string => withQuery(apiPath('workloads', route, id), { view: 'definition' });

const invalidKind = (error: string) => new ApiError(422, { details: [{ path: '/kind', errors: [error] }] });

const loaded = new Map<string, FieldsResponse>();

/** Loads the fields of a definition's kind. They are kept until the page is reloaded. */
export async function loadFields(definition: Definition): Promise<KindFields> {
  const { kind } = definition;
  const unknown = `Use one of: ${[...new Set(knownKinds().flatMap(({ formats }) => formats))].sort().join(', ')}.`;
  if (typeof kind !== 'string' || !/^\w[\w-]*$/.test(kind)) throw invalidKind(unknown);
  const route = kindOf(definition);
  const response =
    loaded.get(route) ??
    (await call<FieldsResponse>('GET', withQuery(apiPath('workloads', route), { view: 'fields' })).catch((error: unknown) => {
      throw error instanceof ApiError && error.status === 404 ? invalidKind(`This cluster has no such kind. ${unknown}`) : error;
    }));
  const schema = response.schema?.allOf.find((rule) => rule.if.properties.kind.const === kind)?.then;
  if (!schema) throw invalidKind(unknown);
  loaded.set(route, response);
  return { rows: response.fields[kind] ?? [], schema };
}

const withoutRoot = (id: unknown) => String(id).replace(/^\//, '');

export const FIXED = 'This field cannot be changed. Use Clone to create a copy.';

export const FORMAT: Syntax = {
  idField: 'id',
  showsDefaults: true,
  kindOf,
  read: async (text, kind) => readText(text, kind, (await loadFields(readText(text, kind).definition ?? {})).schema),
  async write(definition, { base, ...query }) {
    const path = withQuery(apiPath('workloads', kindOf(definition)), { revision: base?.described?.revision ?? 'none', ...query });
    const { after = definition, ...result } = await call<Submitted>('PUT', path, definition);
    return { definition: after, ...result };
  },
  fixedField(definition, base) {
    const stored = base.described?.complete;
    if (!stored) return ['/moorage', 'This workload cannot be changed to this format. Remove the field.'];
    if (withoutRoot(definition.id) !== withoutRoot(stored.id)) return ['/id', FIXED];
    const [next, current] = [findKind(kindOf(definition)), findKind(kindOf(stored))];
    if (next?.plugin === current?.plugin) return undefined;
    const field = definition.kind === stored.kind && (next?.selectedBy ?? current?.selectedBy);
    return field ? [`/${field}`, 'This field cannot be added or removed. Use Clone to create a copy.'] : ['/kind', FIXED];
  },
  ignoredFields: () => [],
  // The edit or a concurrent change may have converted the workload.
  express: ({ definition, described }: Stored) => described?.definition ?? definition,
  // The folder that owns the original would remove a copy with the same `source`.
  copy: ({ source: _source, ...unowned }) => ({ ...unowned, id: `${unowned.id}-copy` }),
};

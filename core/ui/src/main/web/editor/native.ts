/** The master's routes for definitions in the format `moorage: 1`. */
import { ApiError, apiPath, call, withQuery } from '../data/http';
import { readText } from '../definitions/reader';
import type { Schema } from '../definitions/schema';
import type { Format } from '../definitions/fields';
import type { Definition, Stored, WriteOptions } from './definitions';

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

export const isNative = (definition: Definition | undefined): boolean => !!definition && 'moorage' in definition;

/** The KIND of /moorage/v1/workloads/KIND, as the master's BundledFields chooses it. */
export function routeOf({ kind, schedule }: Definition): string {
  if (kind === 'job' || kind === 'workflow') return schedule == null ? 'batch' : 'cron';
  return String(kind);
}

/** The route of the console's page for a workload, without its ID. */
export function pageOf(definition: Definition): string[] {
  const route = routeOf(definition);
  if (route === 'service') return [definition.containers ? 'pods' : 'services'];
  if (route === 'batch') return [definition.parameters ? 'stored' : 'batches'];
  if (route === 'pool') return ['pools'];
  return route === 'cron' ? ['jobs'] : ['workloads', route];
}

export const describedPath = (route: string, id: string): string => withQuery(apiPath('workloads', route, id), { view: 'definition' });

const invalidKind = (error: string) => new ApiError(422, { details: [{ path: '/kind', errors: [error] }] });

const loaded = new Map<string, FieldsResponse>();

/** Loads the fields of a definition's kind. They are kept until the page is reloaded. */
export async function loadFields(definition: Definition): Promise<KindFields> {
  const { kind } = definition;
  const unknown = "Use 'service', 'job', 'workflow', 'engine', 'pool' or a plugin's kind that supports this format.";
  if (typeof kind !== 'string' || !/^\w[\w-]*$/.test(kind)) throw invalidKind(unknown);
  const route = routeOf(definition);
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

/** Reads a text of either syntax. In the format, the fields of its kind give unquoted values their types. */
export async function readTyped(text: string, format: Format) {
  const untyped = readText(text, format);
  return untyped.definition && isNative(untyped.definition) ? readText(text, format, (await loadFields(untyped.definition)).schema) : untyped;
}

export async function writeNative(definition: Definition, { base, ...query }: WriteOptions): Promise<Stored> {
  const path = withQuery(apiPath('workloads', routeOf(definition)), { revision: base?.described?.revision ?? 'none', ...query });
  const { after = definition, ...result } = await call<Submitted>('PUT', path, definition);
  return { definition: after, ...result };
}

/** How the older syntax of the bundled kinds, such as Marathon's and Chronos', is fetched and stored. */
import { ApiError, apiPath, call, withQuery } from '../data/http';
import { readText } from '../definitions/reader';
import type { Definition, Stored, Syntax, WriteOptions } from '../editor/definitions';
import { type Described, FIXED } from '../editor/format';
import { isObject, missingFields, same } from '../editor/json';

interface Importer extends Pick<Syntax, 'write'>, Partial<Pick<Syntax, 'idField' | 'showsDefaults' | 'kindOf' | 'ignoredFields'>> {
  readPath?: (id: string, described?: Described) => string;
}

/** Dot segments are dropped, so that an ID from the address bar cannot select another route. */
const appPath = (id: string): string => `/v2/definition/${id.split('/').filter((segment) => !/^\.*$/.test(segment)).map(encodeURIComponent).join('/')}`;

/** With its kind, a definition can have the fields that all kinds share. */
const postWithRevision = (path: string, kind: string, definition: Definition, { base, ...query }: WriteOptions) =>
  call<Stored>('POST', withQuery(path, { revision: base?.revision, ...query }), { ...definition, kind });

/** Batch definitions and pools have no revisions, so the definition is compared just before it is replaced. */
async function requireUnchanged(path: string, noun: string, base?: Stored): Promise<void> {
  const current = await call<Stored>('GET', path).catch((error: unknown) => {
    if (!(error instanceof ApiError && error.status === 404)) throw error;
  });
  if (current && !base) throw new ApiError(409, { message: `Field 'id': a ${noun} has this ID. Edit that one, or choose another ID.` });
  if (!same(current?.definition, base?.definition)) throw new ApiError(412, { message: 'The definition has changed.' });
}

async function replace(path: string, definition: Definition, { base, dryRun }: WriteOptions): Promise<Stored> {
  await requireUnchanged(path, 'stored workflow', base);
  return call<Stored>('PUT', withQuery(path, { dryRun }), definition);
}

/** Whether the master stores the field in an older spelling. If both spellings are there, it ignores the newer one. */
function isConverted(path: string, kind: string, definition: Definition): boolean {
  const container = definition.container as { image?: unknown; docker?: { image?: unknown } } | undefined;
  if (/^(\/containers\/\d+)?\/workdir$/.test(path)) return true;
  if ('containers' in definition) return false;
  if (path === '/image') return !container?.image && !container?.docker?.image;
  return kind === 'cron' ? path === '/env' : path === '/command' && !('cmd' in definition) && !('args' in definition);
}

const marathon = (kind: string): Importer => ({
  kindOf: (definition) => ('containers' in definition ? 'pod' : 'service'),
  readPath: appPath,
  write: (definition, options) => postWithRevision('/v2/definition', kind, definition, options),
});

const chronos: Importer = {
  idField: 'name',
  readPath: (name) => `/v1/scheduler/definition/${encodeURIComponent(name)}`,
  write: (definition, options) => postWithRevision('/v1/scheduler/definition', 'cron', definition, options),
};

const batch: Importer = {
  readPath: (id, described) => (described?.complete.parameters ? apiPath('batch', '_stored', id) : apiPath('batch', id)),
  ignoredFields: () => [], // The master rejects them.
  async write(definition, options) {
    const { base, dryRun } = options;
    const { id } = definition;
    // As with `moor run`, a definition that has parameters is stored and not run.
    if ('parameters' in (base?.definition ?? definition)) {
      // A path cannot carry these IDs.
      if (typeof id !== 'string' || /^\.*$/.test(id)) throw new ApiError(422, { message: "Field 'id' must be a name, such as report." });
      return replace(apiPath('batch', '_stored', id), definition, options);
    }
    if (!base) return call<Stored>('POST', withQuery(apiPath('batch'), { dryRun }), definition);
    // The master rejects a correction that changes nothing.
    return same(definition, base.definition) ? base : replace(apiPath('batch', String(id)), definition, options);
  },
};

const pool: Importer = {
  showsDefaults: false,
  readPath: (id) => apiPath('workloads', 'pool', id),
  async write(definition, { base, dryRun }) {
    const post = (query: { dryRun?: boolean }) => call<{ id: string; created: boolean }>('POST', withQuery(apiPath('workloads', 'pool'), query), definition);
    const { id, created } = await post({ dryRun: true });
    if (base || !created) await requireUnchanged(apiPath('workloads', 'pool', id), 'node pool', base);
    if (!dryRun) await post({});
    return { definition };
  },
};

const NONE: Importer = {
  write: () => Promise.reject(new ApiError(422, { message: "The console runs this kind only in the format 'moorage: 1'. Use 'moor convert FILE' or 'moor run FILE'." })),
};

const IMPORTERS = new Map(Object.entries({ service: marathon('service'), pod: marathon('pod'), cron: chronos, batch, pool }));

const SERVICE_PORTS = new Map(Object.entries({ portDefinitions: 'port', portMappings: 'servicePort' }));

/** Two services cannot share a service port; 0 requests a new one. */
function withFreePorts(definition: Definition): Definition {
  const entries = Object.entries(definition).map(([field, value]) => {
    const port = SERVICE_PORTS.get(field);
    if (port && Array.isArray(value)) return [field, value.map((entry: object) => ({ ...entry, [port]: 0 }))];
    return [field, isObject(value) ? withFreePorts(value) : value];
  });
  return Object.fromEntries(entries);
}

export function importerOf(kind: string): Syntax & Importer {
  const importer = IMPORTERS.get(kind) ?? NONE;
  const { idField = 'id' } = importer;
  const express = ({ definition }: Stored) => ('moorage' in definition ? undefined : definition);
  return {
    idField,
    showsDefaults: true,
    kindOf: () => kind,
    read: async (text) => readText(text, kind),
    fixedField(definition, base) {
      if (!express(base)) return ['/moorage', "This workload is defined in the format 'moorage: 1'. Keep that line."];
      return definition[idField] === base.definition[idField] ? undefined : [`/${idField}`, FIXED];
    },
    ignoredFields: (definition, preview) => missingFields(definition, preview).filter((path) => !isConverted(path, kind, definition)),
    express,
    copy: (definition) => withFreePorts({ ...definition, [idField]: `${definition[idField]}-copy` }),
    ...importer,
  };
}

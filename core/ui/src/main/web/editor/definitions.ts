/** How the definitions of each kind of workload are read, validated and stored. */
import { batchPath, storedPath } from '../batches/api';
import { ApiError, apiPath, call, withQuery } from '../data/http';
import type { Format } from '../definitions/fields';
import { jobPath } from '../jobs/api';
import { servicePath } from '../services/api';
import { same } from './json';
import { type Described, isNative, pageOf, writeNative } from './native';

export type Definition = Record<string, unknown>;

export interface Stored<D = Definition> {
  definition: D;
  /** Absent for the definitions of the batch framework. */
  revision?: string;
  nextSlots?: string[];
  /** The steps of a workflow that a write changes. */
  corrected?: string[];
  /** The stored workload in the format `moorage: 1`, whichever syntax defines it. */
  described?: Described;
  /** The rest is the result of a write in that format. */
  id?: string;
  changed?: boolean;
  before?: Definition;
  warnings?: string[];
}

export interface WriteOptions {
  /** The definition to replace; absent for a new workload. */
  base?: Stored;
  dryRun?: boolean;
  force?: boolean;
}

export interface DefinitionKind {
  title: string;
  /** The workload kind of the older syntax. */
  format: Format;
  /** The workload kind that accepts the format `moorage: 1`, if there is one. */
  route?: string;
  /** The route to a workload's page, without its ID. */
  page: string[];
  list: [title: string, href: string];
  /** This and the next two are for the older syntax. */
  idField: string;
  readPath?: (id: string) => string;
  write: (definition: Definition, options: WriteOptions) => Promise<Stored>;
  template: Definition;
}

/** With its kind, a definition can have the fields that all kinds share. */
const postWithRevision =
  (path: string, kind: Format): DefinitionKind['write'] =>
  (definition, { base, ...query }) =>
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

const sample = (kind: string, id: string, fields: Definition): Definition => ({ moorage: 1, kind, id, ...fields });

const SMALL = { mem: '32MiB' };
const CLOCK = 'while true; do\n  date\n  sleep 5\ndone\n';

const service: DefinitionKind = {
  title: 'Service',
  format: 'service',
  route: 'service',
  page: ['services'],
  list: ['Services', '#/services'],
  idField: 'id',
  readPath: (id) => servicePath('definition', id),
  write: postWithRevision('/v2/definition', 'service'),
  template: sample('service', 'hello', { command: CLOCK, ...SMALL, instances: 1 }),
};

const pod: DefinitionKind = {
  ...service,
  title: 'Pod',
  format: 'pod',
  page: ['pods'],
  template: sample('service', 'hello-pod', { ...SMALL, containers: { main: { command: CLOCK }, sidecar: { kind: 'sidecar', command: CLOCK } } }),
};

const cron: DefinitionKind = {
  title: 'Cron job',
  format: 'cron',
  route: 'cron',
  page: ['jobs'],
  list: ['Cron jobs', '#/jobs'],
  idField: 'name',
  readPath: (name) => jobPath('definition', name),
  write: postWithRevision('/v1/scheduler/definition', 'cron'),
  template: sample('job', 'nightly', { schedule: '0 3 * * *', command: 'date', ...SMALL, retries: 2 }),
};

const batch: DefinitionKind = {
  title: 'Batch job',
  format: 'batch',
  route: 'batch',
  page: ['batches'],
  list: ['Batch and workflows', '#/batches'],
  idField: 'id',
  readPath: batchPath,
  async write(definition, options) {
    const { base, dryRun } = options;
    if (!base) return call<Stored>('POST', withQuery('/moorage/v1/batch', { dryRun }), definition);
    // The master rejects a correction that changes nothing.
    return same(definition, base.definition) ? base : replace(batchPath(String(definition.id)), definition, options);
  },
  template: sample('job', 'sweep', { command: 'echo task $MOORAGE_INDEX', array: 10, concurrency: 4, ...SMALL }),
};

const workflow: DefinitionKind = {
  ...batch,
  title: 'Workflow',
  template: sample('workflow', 'pipeline', {
    ...SMALL,
    steps: {
      build: { command: 'date > result', outputs: ['result'] },
      test: { after: ['build'], array: 3, command: 'cat inputs/build/result' },
      alert: { afterFailure: ['test'], command: 'echo the tests failed' },
    },
  }),
};

const stored: DefinitionKind = {
  ...batch,
  title: 'Stored workflow',
  page: ['stored'],
  readPath: storedPath,
  async write(definition, options) {
    const { id } = definition;
    // A path cannot carry these IDs.
    if (typeof id !== 'string' || /^\.*$/.test(id)) throw new ApiError(422, { message: "Field 'id' must be a name, such as report." });
    return replace(storedPath(id), definition, options);
  },
  template: sample('workflow', 'report', {
    forgetAfter: '1d',
    parameters: { DAY: {}, FORMAT: 'csv' },
    ...SMALL,
    steps: {
      load: { command: 'echo "$DAY" > rows', outputs: ['rows'] },
      render: { after: ['load'], command: 'echo "$FORMAT"\ncat inputs/load/rows\n' },
    },
  }),
};

const engine: DefinitionKind = {
  title: 'Engine',
  format: 'engine',
  route: 'engine',
  page: ['workloads', 'engine'],
  list: ['Engines', '#/engines'],
  idField: 'id',
  write: () => Promise.reject(new ApiError(422, { message: "The console runs engines only in the format 'moorage: 1'. Use 'moor convert FILE' or 'moor run FILE'." })),
  template: sample('engine', 'dask', { template: 'dask' }),
};

const pool: DefinitionKind = {
  title: 'Node pool',
  format: 'pool',
  route: 'pool',
  page: ['pools'],
  list: ['Node pools', '#/pools'],
  idField: 'id',
  readPath: (id) => apiPath('workloads', 'pool', id),
  async write(definition, { base, dryRun }) {
    const post = (query: { dryRun?: boolean }) => call<{ id: string; created: boolean }>('POST', withQuery(apiPath('workloads', 'pool'), query), definition);
    const { id, created } = await post({ dryRun: true });
    if (base || !created) await requireUnchanged(apiPath('workloads', 'pool', id), 'node pool', base);
    if (!dryRun) await post({});
    return { definition };
  },
  template: sample('pool', 'burst', { provider: 'local', types: { small: { cpus: 1, mem: '1GiB', pricePerHour: 0.05 } }, min: 0, max: 3, idle: '5m' }),
};

export const KINDS = { service, pod, cron, batch, workflow, stored, engine, pool };

/** As with `moor run`, a new batch definition that has parameters is stored and not run. */
const actualKind = (kind: DefinitionKind, definition: Definition, base?: Stored): DefinitionKind =>
  kind.format === 'batch' && !base && 'parameters' in definition ? stored : kind;

export const pageFor = (kind: DefinitionKind, definition: Definition, base?: Stored): string[] =>
  isNative(definition) ? pageOf(definition) : actualKind(kind, definition, base).page;

/** Fails with 412 unless the base is the stored definition. A dry run returns the definition with its defaults. */
export const writeDefinition = (kind: DefinitionKind, definition: Definition, options: WriteOptions) =>
  isNative(definition) ? writeNative(definition, options) : actualKind(kind, definition, options.base).write(definition, options);

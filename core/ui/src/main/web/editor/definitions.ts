/** How the definitions of each kind of workload are read, validated and stored. */
import { batchPath, storedPath } from '../batches/api';
import { ApiError, apiPath, call, withQuery } from '../data/http';
import type { Format } from '../definitions/fields';
import { jobPath } from '../jobs/api';
import { servicePath } from '../services/api';
import { same } from './json';

export type Definition = Record<string, unknown>;

export interface Stored<D = Definition> {
  definition: D;
  /** Absent for the definitions of the batch framework. */
  revision?: string;
  nextSlots?: string[];
  /** The steps of a workflow that a write changes. */
  corrected?: string[];
}

interface WriteOptions {
  /** The definition to replace; absent for a new workload. */
  base?: Stored;
  dryRun?: boolean;
  force?: boolean;
}

export interface DefinitionKind {
  title: string;
  /** Also the workload kind. */
  format: Format;
  /** The first part of the route to a workload's page. */
  page: string;
  list: [title: string, href: string];
  idField: string;
  readPath: (id: string) => string;
  write: (definition: Definition, options: WriteOptions) => Promise<Stored>;
  template: Definition;
}

/** With its kind, a definition can have the fields that all kinds share. */
const postWithRevision =
  (path: string, kind: Format): DefinitionKind['write'] =>
  (definition, { base, ...query }) =>
    call<Stored>('POST', withQuery(path, { revision: base?.revision, ...query }), { ...definition, kind, sharedFields: true });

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

const SMALL = { cpus: 0.1, mem: 32 };
const CLOCK = 'while true; do\n  date\n  sleep 5\ndone\n';

const service: DefinitionKind = {
  title: 'Service',
  format: 'service',
  page: 'services',
  list: ['Services', '#/services'],
  idField: 'id',
  readPath: (id) => servicePath('definition', id),
  write: postWithRevision('/v2/definition', 'service'),
  template: { id: '/hello', cmd: CLOCK, ...SMALL, instances: 1 },
};

const pod: DefinitionKind = {
  ...service,
  title: 'Pod',
  format: 'pod',
  page: 'pods',
  template: {
    id: '/hello-pod',
    containers: ['main', 'sidecar'].map((name) => ({ name, ...(name === 'sidecar' && { kind: name }), exec: { command: { shell: CLOCK } }, resources: SMALL })),
  },
};

const cron: DefinitionKind = {
  title: 'Cron job',
  format: 'cron',
  page: 'jobs',
  list: ['Cron jobs', '#/jobs'],
  idField: 'name',
  readPath: (name) => jobPath('definition', name),
  write: postWithRevision('/v1/scheduler/definition', 'cron'),
  template: { name: 'nightly', schedule: '0 3 * * *', scheduleTimeZone: 'UTC', command: 'date', ...SMALL, disk: 32, retries: 2 },
};

const batch: DefinitionKind = {
  title: 'Batch job',
  format: 'batch',
  page: 'batches',
  list: ['Batch and workflows', '#/batches'],
  idField: 'id',
  readPath: batchPath,
  async write(definition, options) {
    const { base, dryRun } = options;
    if (!base) return call<Stored>('POST', withQuery('/moorage/v1/batch', { dryRun }), definition);
    // The master rejects a correction that changes nothing.
    return same(definition, base.definition) ? base : replace(batchPath(String(definition.id)), definition, options);
  },
  template: { id: 'sweep', command: 'echo task $MOORAGE_INDEX', array: 10, concurrency: 4, ...SMALL },
};

const workflow: DefinitionKind = {
  ...batch,
  title: 'Workflow',
  template: {
    id: 'pipeline',
    ...SMALL,
    steps: [
      { name: 'build', command: 'date > result', outputs: ['result'] },
      { name: 'test', after: ['build'], array: 3, command: 'cat inputs/build/result' },
      { name: 'alert', afterFailure: ['test'], command: 'echo the tests failed' },
    ],
  },
};

const stored: DefinitionKind = {
  ...batch,
  title: 'Stored workflow',
  page: 'stored',
  readPath: storedPath,
  async write(definition, options) {
    const { id } = definition;
    // A path cannot carry these IDs.
    if (typeof id !== 'string' || /^\.*$/.test(id)) throw new ApiError(422, { message: "Field 'id' must be a name, such as report." });
    return replace(storedPath(id), definition, options);
  },
  template: {
    id: 'report',
    forgetAfterSeconds: 86400,
    parameters: [{ name: 'DAY' }, { name: 'FORMAT', default: 'csv' }],
    ...SMALL,
    steps: [
      { name: 'load', command: 'echo "$DAY" > rows', outputs: ['rows'] },
      { name: 'render', after: ['load'], command: 'echo "$FORMAT"\ncat inputs/load/rows\n' },
    ],
  },
};

const pool: DefinitionKind = {
  title: 'Node pool',
  format: 'pool',
  page: 'pools',
  list: ['Node pools', '#/pools'],
  idField: 'id',
  readPath: (id) => apiPath('workloads', 'pool', id),
  async write(definition, { base, dryRun }) {
    const post = (query: { dryRun?: boolean }) => call<{ id: string; created: boolean }>('POST', withQuery(apiPath('workloads', 'pool'), query), definition);
    const { id, created } = await post({ dryRun: true });
    if (base || !created) await requireUnchanged(pool.readPath(id), 'node pool', base);
    if (!dryRun) await post({});
    return { definition };
  },
  template: {
    id: 'burst',
    provider: 'local',
    types: [{ name: 'small', resources: { cpus: 1, mem: 1024 }, pricePerHour: 0.05 }],
    min: 0,
    max: 3,
    idleSeconds: 300,
  },
};

export const KINDS = { service, pod, cron, batch, workflow, stored, pool };

/** As with `moor run`, a new batch definition that has parameters is stored and not run. */
export const actualKind = (kind: DefinitionKind, definition: Definition, base?: Stored): DefinitionKind =>
  kind.format === 'batch' && !base && 'parameters' in definition ? stored : kind;

export const readDefinition = (kind: DefinitionKind, id: string) => call<Stored>('GET', kind.readPath(id));

/** Fails with 412 unless the base is the stored definition. A dry run returns the definition with its defaults. */
export const writeDefinition = (kind: DefinitionKind, definition: Definition, options: WriteOptions) =>
  actualKind(kind, definition, options.base).write(definition, options);

/** How the definitions of each kind of workload are read, validated and stored. */
import { batchPath } from '../batches/api';
import { call, withQuery } from '../data/http';
import { jobPath } from '../jobs/api';
import { servicePath } from '../services/api';

export type Definition = Record<string, unknown>;

export interface Stored<D = Definition> {
  definition: D;
  /** Absent for batch jobs, which cannot change. */
  revision?: string;
  nextSlots?: string[];
}

export interface DefinitionKind {
  title: string;
  /** The first part of the route to a workload's page. */
  page: string;
  list: [title: string, href: string];
  idField: string;
  readPath: (id: string) => string;
  writePath: string;
  template: Definition;
}

const SMALL = { cpus: 0.1, mem: 32 };
const CLOCK = 'while true; do date; sleep 5; done';

const service: DefinitionKind = {
  title: 'Service',
  page: 'services',
  list: ['Services', '#/services'],
  idField: 'id',
  readPath: (id) => servicePath('definition', id),
  writePath: '/v2/definition',
  template: { id: '/hello', cmd: CLOCK, ...SMALL, instances: 1 },
};

const pod: DefinitionKind = {
  ...service,
  title: 'Pod',
  page: 'pods',
  template: {
    id: '/hello-pod',
    containers: ['main', 'sidecar'].map((name) => ({ name, exec: { command: { shell: CLOCK } }, resources: SMALL })),
  },
};

const cron: DefinitionKind = {
  title: 'Cron job',
  page: 'jobs',
  list: ['Jobs', '#/jobs'],
  idField: 'name',
  readPath: (name) => jobPath('definition', name),
  writePath: '/v1/scheduler/definition',
  template: { name: 'nightly', schedule: '0 3 * * *', scheduleTimeZone: 'UTC', command: 'date', ...SMALL, disk: 32, retries: 2 },
};

const batch: DefinitionKind = {
  title: 'Batch job',
  page: 'batches',
  list: ['Batches', '#/batches'],
  idField: 'id',
  readPath: batchPath,
  writePath: '/moorage/v1/batch',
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

export const KINDS = { service, pod, cron, batch, workflow };

export const readDefinition = (kind: DefinitionKind, id: string) => call<Stored>('GET', kind.readPath(id));

/** Fails with 412 unless the revision is the stored one. A dry run returns the definition with its defaults. */
export const writeDefinition = (
  kind: DefinitionKind,
  definition: Definition,
  options: { revision?: string; dryRun?: boolean; force?: boolean },
) => call<Stored>('POST', withQuery(kind.writePath, options), definition);

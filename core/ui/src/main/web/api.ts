/** What the master and the service framework answer, as far as the page reads it, and the calls that change something. */
import { request } from './data/identity';

export type Values = Record<string, number | string>;

export interface Executor {
  id: string;
  frameworkId: string;
  name: string;
  resources: Values;
}

export interface Task {
  id: string;
  frameworkId: string;
  name: string;
  state: string;
  killing: boolean;
  executorId?: string;
  resources: Values;
  labels: Record<string, string>;
  message?: string;
  at?: string;
  healthy?: boolean;
}

export interface Agent {
  id: string;
  hostname: string;
  standing: string;
  since: string;
  connected: boolean;
  awaited: boolean;
  whyNotOffered?: string;
  deactivatedAt?: string;
  maintenance?: { start: string; durationSeconds?: number };
  drain?: 'DRAINING' | 'DRAINED';
  ip?: string;
  port?: number;
  version?: string;
  resources?: Values;
  used?: Values;
  offered?: Values;
  attributes?: Values;
  runtimes?: { name: string; available: boolean; warning: string }[];
  plugins?: { id: string; version: string; sha256: string; provides: string; state: string; reason: string }[];
  tasks?: Task[];
  executors?: Executor[];
}

export interface Framework {
  id: string;
  name: string;
  user: string;
  webuiUrl: string;
  plugin?: string;
  roles: string[];
  connected: boolean;
  used: Values;
  offered: Values;
  share: number;
  tasks: number;
  offers: number;
  /** held by others, which it may accept before they do */
  sharedOffers?: number;
  /** when the one was made that waits longest for an answer */
  oldestOffer?: string;
  suppressed: string[];
}

export interface State {
  clusterId?: string;
  term?: number;
  sequence: number;
  agents: Agent[];
  frameworks: Framework[];
}

/** The ring of changes that other masters and event streams read, as the master tells of it. */
export interface Grid {
  phase: 'OFF' | 'WAITING' | 'STARTING' | 'RUNNING' | 'FAILED';
  reason: string;
  members: number;
  entries?: number;
  bytes?: number;
  lagTurns: number;
  lagMillis: number;
}

/** One of the cluster's masters, as the one that leads tells of it. */
export interface Master {
  address: string;
  state: 'LEADS' | 'STANDS_BY' | 'SILENT';
  /** The number of committed log entries that it lacks, if known. */
  lag?: number;
}

export interface AppTask {
  id: string;
  host: string;
  ipAddresses?: { ipAddress: string }[];
  ports: number[];
  slaveId: string;
  state: string;
  stagedAt?: string;
  startedAt?: string;
  version: string;
  healthCheckResults?: { alive: boolean }[];
}

export interface Explanation {
  waiting: boolean;
  nextTryAt?: string;
  sentences: string[];
  agents: { agentId: string; host: string; at: string; reason?: string; sentence?: string }[];
  failingChecks?: string[];
  failedDeployment?: { version: string; message: string };
  deployment?: {
    id: string;
    state: string;
    step: number;
    currentStep: number;
    totalSteps: number;
    canary: boolean;
    available: number;
    goal: number;
    deadline?: string;
  };
  lastExits: { taskId: string; agentId: string; host: string; state: string; message: string; at: string; sentence: string }[];
}

/** The resource fields of an app, cron job or batch job. */
export interface Requested {
  cpus: number;
  mem: number;
  disk: number;
  gpus?: number;
  resources?: Record<string, number>;
}

export interface App extends Requested {
  id: string;
  cmd?: string | null;
  args?: string[] | null;
  instances: number;
  env?: Record<string, unknown>;
  labels?: Record<string, string>;
  version: string;
  healthChecks?: unknown[];
  tasksStaged: number;
  autoscale?: { minInstances: number; maxInstances: number };
  tasksRunning: number;
  tasksHealthy: number;
  tasksUnhealthy: number;
  deployments: { id: string }[];
  tasks?: AppTask[];
  'moorage.explain'?: Explanation;
}

/** What came of a slot of a cron job: a launch that is over, or slots for which nothing was launched. */
export interface HistoryEntry {
  outcome?: string;
  taskId?: string;
  due?: string;
  attempt?: number;
  agentId?: string;
  host?: string;
  startedAt?: string;
  endedAt?: string;
  exit?: { code?: number; signal?: number; outOfMemory?: boolean };
  missed?: string;
  first?: string;
  count?: number;
  message: string;
}

/** A line of the cron framework's summary. */
export interface JobLine {
  name: string;
  status: string;
  state: string;
  schedule: string;
  parents: string[];
  disabled: boolean;
  'moorage.explain': { finished: boolean; nextSlots: string[]; last?: HistoryEntry };
}

/** A cron job with Chronos' fields, as far as the page reads them, and what is known beyond them. */
export interface Job extends Requested {
  name: string;
  command: string;
  schedule?: string;
  scheduleTimeZone?: string;
  parents?: string[];
  disabled: boolean;
  description: string;
  retries: number;
  concurrent: boolean;
  overlap?: string;
  missedRuns?: string;
  unreachableTimeoutSeconds?: number;
  retryUnreachable?: boolean;
  webhook?: { url: string; events: string[] };
  'moorage.explain': {
    frameworkId?: string;
    sentences: string[];
    finished: boolean;
    nextSlots: string[];
    running: { taskId: string; due: string; attempt: number; agentId: string; host: string }[];
    history: HistoryEntry[];
    backfills?: { from: string; to: string }[];
  };
}

export interface Batch {
  id: string;
  state: 'waiting' | 'running' | 'succeeded' | 'failed' | 'skipped' | 'removing';
  tasks: number;
  waiting: number;
  live: number;
  succeeded: number;
  failed: number;
  createdAt: string;
  endedAt?: string;
  tasksPerSecond?: number;
  secondsLeft?: number;
  skipped?: number;
  /** Present in a workflow. */
  steps?: BatchStep[];
  /** Present in a step. */
  workflow?: string;
}

export interface BatchStep extends Batch {
  name: string;
  after?: string[];
  afterFailure?: string[];
  afterAlways?: string[];
  outputs?: string[];
}

/** One batch, with more than its line has. */
export interface WholeBatch extends Batch {
  frameworkId?: string;
  why: string[];
  definition: Requested & Record<string, unknown>;
}

/** What became of one task of a batch. */
export interface Result {
  index: number;
  state: 'waiting' | 'live' | 'succeeded' | 'failed' | 'skipped';
  parameters?: Record<string, string>;
  exitCode?: number;
  signal?: number;
  sentence?: string;
  tries: number;
  taskId?: string;
  agentId?: string;
}

export interface Plugin {
  id: string;
  version: string;
  source: string;
  bundled: boolean;
  state: string;
  reason: string;
  framework: string;
  errors: number;
  mailbox: number;
  sha256?: string;
  /** Where its code runs; a master that does not say has it in its own process. */
  place?: string;
}

export interface FileEntry {
  path: string;
  directory: boolean;
  size: number;
  modifiedMillis: number;
}

/** What one task asks for; mem and disk in MiB. */
export type Wants = Record<string, number>;

function workQuery({ wants, role }: WaitingWork): string {
  const key = (name: string) => (['cpus', 'mem', 'disk', 'gpus'].includes(name) ? name : `resource.${name}`);
  const amounts = Object.entries(wants).map(([name, amount]) => [key(name), String(amount)]);
  return new URLSearchParams(role ? [['role', role], ...amounts] : amounts).toString();
}

/** What waits under one id in one plugin, and which of its deciders said no. */
export interface WaitingWork {
  role?: string;
  waiting: number;
  frameworkId?: string;
  wants: Wants;
  offersConsidered?: number;
  deciders?: { decider: string; reason: string; offers: number }[];
  nearestMiss?: { sentence: string };
}

export interface Advice {
  action: string;
  sentence: string;
}

interface Answers {
  count: number;
  examples: { agentId: string; sentence: string; advice: Advice[] }[];
}

/** Why a framework is not offered more, by role. */
export interface OfferExplanation {
  claimants: {
    role: string;
    agents: number;
    offered: Answers;
    refusals: (Answers & { rule: string })[];
    starved?: { role: string; since: string; preempted: number; sentence: string } | null;
    lately: { at: string; kind: string; sentence: string }[];
  }[];
}

/** A refusal, with the sentence that came with it. */
export class Refused extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** The sentence of a refusal; field errors of the service framework are named with their path. */
function sentenceOf(status: number, text: string): string {
  try {
    const body = JSON.parse(text) as { message?: unknown; details?: { path?: string; errors?: string[] }[] };
    const details = Array.isArray(body.details)
      ? body.details.filter((d) => d.errors).map((d) => `${d.path ?? ''} ${(d.errors ?? []).join(', ')}`.trim())
      : [];
    if (typeof body.message === 'string') {
      return [body.message, ...details].join(' · ');
    }
  } catch {
    // Not JSON: a proxy's page, or nothing at all. The status must do.
  }
  return `The master returned status ${status}.`;
}

export async function call<T>(method: string, path: string, body?: unknown): Promise<T> {
  const response = await request(path, {
    method,
    headers: body === undefined ? {} : { 'content-type': 'application/json' },
    body: body === undefined ? undefined : JSON.stringify(body),
  });
  const text = await response.text();
  if (!response.ok) {
    throw new Refused(response.status, sentenceOf(response.status, text));
  }
  return (text ? JSON.parse(text) : {}) as T;
}

/** App ids have slashes, which stay; the rest is encoded. */
export const appPath = (id: string): string => '/v2/apps' + id.split('/').map(encodeURIComponent).join('/');

export const jobPath = (name: string): string => `/v1/scheduler/job/${encodeURIComponent(name)}`;

export const batchPath = (id: string): string => `/moorage/v1/batch/${encodeURIComponent(id)}`;

/** Where the files of a task are; the agent must be named for one that has ended. */
export function filePath(kind: 'file' | 'files', task: Place, path: string): string {
  return (
    `/moorage/v1/tasks/${encodeURIComponent(task.frameworkId)}/${encodeURIComponent(task.taskId)}/${kind}` +
    `?path=${encodeURIComponent(path)}&agent=${encodeURIComponent(task.agentId)}`
  );
}

export interface Place {
  frameworkId: string;
  taskId: string;
  agentId: string;
}

const force = (yes: boolean): string => (yes ? '?force=true' : '');

export const actions = {
  create: (definition: unknown) => call('POST', '/v2/apps', definition),
  scale: (id: string, instances: number, forced: boolean) => call('PUT', appPath(id) + force(forced), { instances }),
  restart: (id: string, forced: boolean) => call('POST', appPath(id) + '/restart' + force(forced)),
  rollBack: (id: string) => call('POST', `/v2/rollback${encodeURI(id)}`),
  control: (deploymentId: string, command: string) => call('POST', `/v2/deployments/${deploymentId}/${command}`),
  remove: (id: string) => call('DELETE', appPath(id)),
  kill: (id: string, taskId: string) => call('DELETE', `${appPath(id)}/tasks/${encodeURIComponent(taskId)}`),
};

export interface AutoscaleState {
  status: string;
  decisions: { at: string; from: number; to: number; reason: string }[];
}

export const readAutoscale = (appId: string) => call<AutoscaleState>('GET', `/v2/autoscale${appId}`);

export const explainActions = {
  work: (plugin: string, id: string) =>
    call<WaitingWork>('GET', `/moorage/v1/explain/work/${plugin}/${id.split('/').filter(Boolean).map(encodeURIComponent).join('/')}`),
  offers: (frameworkId: string, work: WaitingWork | undefined) =>
    call<OfferExplanation>(
      'GET',
      `/moorage/v1/explain/frameworks/${encodeURIComponent(frameworkId)}` +
        (work ? `?${workQuery(work)}` : ''),
    ),
};

export const jobActions = {
  runNow: (name: string) => call('PUT', jobPath(name)),
  runWith: (name: string, parameters: Record<string, string>) =>
    call('POST', `/v1/scheduler/run/${encodeURIComponent(name)}`, { parameters }),
  backfill: (name: string, from: string, to: string) => call('POST', `/v1/scheduler/backfill/${encodeURIComponent(name)}`, { from, to }),
  cancelBackfill: (name: string) => call('DELETE', `/v1/scheduler/backfill/${encodeURIComponent(name)}`),
  kill: (name: string) => call('DELETE', `/v1/scheduler/task/kill/${encodeURIComponent(name)}`),
  remove: (name: string) => call('DELETE', jobPath(name)),
  suspend: (name: string) => setDisabled(name, true),
  resume: (name: string) => setDisabled(name, false),
};

/** Chronos' way: the definition is written back as it was read, but for that one field. */
async function setDisabled(name: string, disabled: boolean): Promise<unknown> {
  const job = await call<Job>('GET', jobPath(name));
  return call('POST', `/v1/scheduler/${job.parents ? 'dependency' : 'iso8601'}`, { ...job, disabled });
}

export const batchActions = {
  retry: (id: string) => call('POST', `${batchPath(id)}/retry`, { failed: true }),
  retryFrom: (id: string, from: string) => call('POST', `${batchPath(id)}/retry`, { from }),
  cancel: (id: string) => call('DELETE', batchPath(id)),
};

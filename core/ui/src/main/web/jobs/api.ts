/** The cron framework's routes for one job. */

/** A run that is active or has ended, or a series of scheduled runs that were missed. */
export interface Run {
  outcome?: string;
  taskId?: string;
  agentId?: string;
  host?: string;
  /** The batch job of a scheduled array, gang or workflow. Such a run has no agent. */
  batchJob?: string;
  due?: string;
  attempt?: number;
  stagedAt?: string;
  startedAt?: string;
  endedAt?: string;
  exit?: { code?: number; signal?: number; outOfMemory?: boolean };
  missed?: string;
  first?: string;
  last?: string;
  count?: number;
  message?: string;
}

export interface RelatedJob {
  name: string;
  disabled: boolean;
  status: 'fresh' | 'success' | 'failure';
  /** "idle", "queued" or "N running". */
  state: string;
  parents: string[];
}

export interface CronJob {
  name: string;
  revision: string;
  frameworkId?: string;
  disabled: boolean;
  finished: boolean;
  scheduled: boolean;
  active: number;
  queued: number;
  successCount: number;
  errorCount: number;
  /** The first describes the trigger. */
  sentences: string[];
  nextSlots: string[];
  backfills: { from: string; to: string }[];
  running: Run[];
  history: Run[];
  graph: RelatedJob[];
  graphTruncated: boolean;
}

export const jobPath = (route: string, name: string): string => `/v1/scheduler/${route}/${encodeURIComponent(name)}`;

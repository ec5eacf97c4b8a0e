import type { ComponentChildren } from 'preact';
import { humanize } from '../format';

export type Tone = 'good' | 'bad' | 'warn' | 'info' | 'neutral';

const STATUSES: [Tone, string[]][] = [
  ['good', ['running', 'ready', 'healthy', 'succeeded', 'success', 'connected', 'active', 'busy', 'leader', 'ok']],
  ['bad', ['failed', 'failure', 'failing', 'error', 'lost', 'dropped', 'gone', 'unreachable', 'unhealthy', 'disconnected', 'crashing', 'stuck', 'critical']],
  ['warn', ['waiting', 'queued', 'delayed', 'degraded', 'paused', 'draining', 'maintenance', 'killing', 'restarting', 'unschedulable', 'limited', 'warning']],
  ['good', ['asleep']],
  ['warn', ['awaiting promotion', 'rolling back', 'rolled back', 'old']],
  ['info', ['in progress', 'staging', 'starting', 'deploying', 'scaling', 'updating', 'loading', 'live', 'removing', 'stopping', 'terminating', 'moving', 'restoring']],
  ['info', ['reading', 'validating', 'preparing', 'finishing', 'pruning']],
];

export const statusTone = (status: string): Tone => STATUSES.find(([, words]) => words.includes(humanize(status)))?.[0] ?? 'neutral';

export function Badge({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return <span class={`badge tone-${tone}`}>{children}</span>;
}

export function StatusBadge({ status }: { status: string }) {
  return <Badge tone={statusTone(status)}>{humanize(status)}</Badge>;
}

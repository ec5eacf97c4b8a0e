import type { Fact } from '../components';
import { code, describeResources, pairs } from '../editor/view';
import { formatDuration } from '../format';
import type { BatchDefinition } from '../schema';

export const batchFacts = (job: BatchDefinition): Fact[] => [
  ['Role', job.role ?? '*'],
  ['Command', code(job.command ?? job.args?.join(' '))],
  ['Per task', describeResources(job)],
  ['Concurrency', job.concurrency],
  ['Attempts', job.retry?.attempts],
  ['Time limit', job.timeoutSeconds && formatDuration(job.timeoutSeconds)],
  ['Environment', pairs(job.env)],
  ...(job.steps ?? []).map((step): Fact => [`Step ${step.name}`, [code(step.command), <small>{describeResources(step)}</small>]]),
];

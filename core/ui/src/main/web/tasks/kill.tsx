/** Kills a task through the framework that owns it, so that the framework's permissions and shutdown rules apply. */
import { batchPath } from '../batches/api';
import { ActionButton } from '../components';
import { call } from '../data/http';
import { useRights } from '../data/rights';
import { shortTaskId } from '../format';
import { jobPath } from '../jobs/api';
import type { TaskRow } from '../schema';
import { servicePath } from '../services/api';

export const isActive = ({ status }: TaskRow): boolean => !['failed', 'lost', 'killed', 'finished'].includes(status);

function killRoute(kind: string, workload: string, task: string): [path: string, effect: string] | undefined {
  switch (kind) {
    case 'service':
      return [`${servicePath('apps', workload)}/tasks/${task}`, 'The service will start a replacement.'];
    case 'pod':
      return [
        `${servicePath('pods', workload)}::instances/${task.replace(/(\.instance-[^.]{36})\..*/, '$1')}`,
        'All containers of this instance will be killed and replaced.',
      ];
    case 'cron':
      return [`${jobPath('task/kill', workload)}/${task}`, 'This run will not be retried.'];
    case 'batch':
      return [`${batchPath(workload)}/tasks/${task}`, 'This counts as a failed attempt.'];
    default:
      return undefined;
  }
}

export function KillButton({ kind = '', workload, taskId, small }: { kind?: string; workload?: string; taskId: string; small?: boolean }) {
  const route = workload && killRoute(kind, workload, encodeURIComponent(taskId));
  return useRights().changesKind(kind) && route ? (
    <ActionButton
      label={small ? `Kill ${taskId}` : 'Kill'}
      class={small ? 'small danger' : 'danger'}
      question={{ title: `Kill ${shortTaskId(taskId)}?`, text: route[1], action: 'Kill task' }}
      run={() => call('DELETE', route[0])}
    >
      Kill
    </ActionButton>
  ) : null;
}

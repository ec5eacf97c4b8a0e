/** Kills a task through the framework that owns it, so that the framework's permissions and shutdown rules apply. */
import { ActionButton } from '../components';
import { apiPath, call, withQuery } from '../data/http';
import { useRights } from '../data/rights';
import { shortTaskId } from '../format';
import type { TaskRow } from '../schema';
import { useKind } from '../workloads/kinds';

export const isActive = ({ status }: TaskRow): boolean => !['failed', 'lost', 'killed', 'finished'].includes(status);

export function KillButton({ kind = '', workload, taskId, small }: { kind?: string; workload?: string; taskId: string; small?: boolean }) {
  const consequence = useKind(kind)?.killConsequence;
  return useRights().changesKind(kind) && workload && consequence ? (
    <ActionButton
      label={small ? `Kill ${taskId}` : 'Kill'}
      class={small ? 'small danger' : 'danger'}
      question={{ title: `Kill ${shortTaskId(taskId)}?`, text: consequence, action: 'Kill task' }}
      run={() => call('POST', withQuery(apiPath('workloads', kind, workload), { replace: taskId, force: true })).then(() => `Killing ${shortTaskId(taskId)}.`)}
    >
      Kill
    </ActionButton>
  ) : null;
}

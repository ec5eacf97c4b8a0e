/** What the history has recorded of a task. */
import { Card, Facts } from '../components';
import { formatDuration, formatResource, formatTime } from '../format';
import type { TaskRun } from '../schema';
import { RoleLink } from '../shell/links';
import { durationOf } from './history';
import { code, describeReason, describeResources } from './facts';

const ARCHIVE_STATES: Record<string, string> = {
  pending: 'Waiting for the upload',
  stored: 'Stored',
  lost: 'Incomplete: the sandbox was gone before the upload finished',
};

/** With `alone`, it includes the facts that otherwise come from the master's live state. */
export function TaskRecord({ run, alone }: { run: TaskRun; alone: boolean }) {
  const { request, end, peak, archive } = run;
  const time = (iso?: string) => iso && formatTime(iso);
  return (
    <div class="columns" data-testid="task-record">
      <Card>
        <Facts
          items={[
            ['Outcome', [end?.outcome, end?.exitCode !== undefined && `exit code ${end.exitCode}`, describeReason(end?.reason)].filter(Boolean).join(', ')],
            ['Submitted', time(request.submittedAt)],
            ['Launched', time(run.launchedAt)],
            alone && ['Started', time(run.startedAt)],
            ['Ended', time(end?.at)],
            ['Duration', durationOf(run)],
            ['Time limit', request.timeLimitSeconds && formatDuration(request.timeLimitSeconds)],
          ]}
        />
      </Card>
      <Card>
        <Facts
          items={[
            alone && ['ID', code(run.id)],
            alone && ['Agent', <span title={run.agentId}>{run.hostname}</span>],
            alone && ['Role', <RoleLink role={run.role} />],
            alone && ['Requested', describeResources({ resources: request.resources, revocable: request.revocable })],
            ['Peak use', peak ? `${formatResource('cpus', peak.cpus)} cpus, ${formatResource('mem', peak.mem)} memory` : 'Not measured'],
            ['Constraints', code(request.constraints.join('\n'))],
            ['Outputs', code(request.outputs.join('\n'))],
            ['Archive', archive ? (ARCHIVE_STATES[archive] ?? archive) : 'None: the files are only on the agent'],
          ]}
        />
      </Card>
    </div>
  );
}

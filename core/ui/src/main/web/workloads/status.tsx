/** The status of a service, cron job or batch job, and the reasons for it. */
import type { ComponentChildren } from 'preact';
import { Notice, StatusBadge, type Tone } from '../components';
import { apiPath, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { localizeTimes, shortenIds } from '../format';
import type { WorkloadExplanation, WorkloadPage } from '../schema';

function useRow(kind: string, id: string) {
  const row = useData<WorkloadPage>(withQuery('/moorage/v1/lists/workloads', { kind, prefix: id, limit: 1 })).data?.items[0];
  return row?.id === id ? row : undefined;
}

/** The status that the lists show for a workload. */
export function WorkloadStatus({ kind, id }: { kind: string; id: string }) {
  const row = useRow(kind, id);
  return row ? <StatusBadge status={row.details.phase ?? row.status} /> : null;
}

/** The tone of a workload's causes. It is bad where the master's list of problems rates the workload as critical. */
export function useCauseTone(kind: string, id: string): Tone {
  const row = useRow(kind, id);
  if (!row) return 'warn';
  const outages = kind === 'service' || kind === 'pod' ? ['unhealthy', 'unschedulable', 'failed'] : ['unhealthy'];
  const down = row.ready === 0 && row.desired > 0 && outages.includes(row.status);
  return down || row.status === 'crashing' || row.status === 'stuck' ? 'bad' : 'warn';
}

/** The master's explanation of a workload, as the CLI prints it. It is blocked if its tasks cannot be placed or reached. */
export function useCauses(kind: string, id: string): { blocked: boolean; lines: string[]; notes: string[] } {
  const all = useData<WorkloadExplanation>(apiPath('explain', 'workloads', kind, ...id.split('/').filter(Boolean))).data?.causes ?? [];
  const isNote = ({ type }: { type: string }) => type === 'notification' || type === 'volume';
  const causes = all.filter((cause) => !isNote(cause));
  return {
    blocked: causes.some(({ type }) => type !== 'status'),
    lines: causes.map(({ message, fix }) => `${message} ${fix}`.trim()),
    notes: all.filter(isNote).map(({ message }) => message),
  };
}

/** A scheduler's explanation, with its times in the browser's time zone. The children are actions. */
export function Reasons({ tone, sentences, children }: { tone: Tone; sentences: string[]; children?: ComponentChildren }) {
  return sentences.length === 0 ? null : (
    <Notice tone={tone}>
      <div class="row" data-testid="why">
        <div class="spacer">
          {sentences.map((sentence) => (
            <p>{localizeTimes(shortenIds(sentence))}</p>
          ))}
        </div>
        {children}
      </div>
    </Notice>
  );
}

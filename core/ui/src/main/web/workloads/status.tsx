/** The status of a workload, and the reasons for it. */
import type { ComponentChildren } from 'preact';
import { Notice, type Tone, statusTone } from '../components';
import { apiPath, listPath } from '../data/http';
import { useData } from '../data/use-data';
import { localizeTimes, shortenIds } from '../format';
import type { WorkloadExplanation, WorkloadPage, WorkloadRow } from '../schema';
import type { Kind } from './kinds';

/** The row that the lists show for a workload. */
export function useRow(kind: string, id: string | undefined): WorkloadRow | undefined {
  const row = useData<WorkloadPage>(id && listPath('workloads', { kind, prefix: id, limit: 1 })).data?.items[0];
  return row?.id === id ? row : undefined;
}

/** It is bad where the master's list of problems rates the workload as critical. */
function toneOf({ purpose }: Kind, { ready, desired, status }: WorkloadRow): Tone {
  const outages = purpose === 'SERVING' ? ['unhealthy', 'unschedulable', 'failed'] : ['unhealthy'];
  if ((ready === 0 && desired > 0 && outages.includes(status)) || status === 'crashing' || status === 'stuck') return 'bad';
  return ['good', 'neutral'].includes(statusTone(status)) ? 'neutral' : 'warn';
}

/** The master's explanation of a workload, as the CLI prints it. It is blocked if its tasks cannot be placed or reached. */
export function useCauses(kind: Kind, id: string): { blocked: boolean; lines: string[]; notes: string[]; tone: Tone } {
  const row = useRow(kind.kind, id);
  const all = useData<WorkloadExplanation>(apiPath('explain', 'workloads', kind.kind, ...id.split('/').filter(Boolean))).data?.causes ?? [];
  const isNote = ({ type }: { type: string }) => type === 'notification' || type === 'volume';
  const causes = all.filter((cause) => !isNote(cause));
  const blocked = causes.some(({ type }) => type !== 'status');
  const tone = row ? toneOf(kind, row) : 'neutral';
  return {
    blocked,
    lines: causes.map(({ message, fix }) => `${message} ${fix}`.trim()),
    notes: all.filter(isNote).map(({ message }) => message),
    tone: blocked && tone === 'neutral' ? 'warn' : tone,
  };
}

/** A scheduler's explanation, with its times in the browser's time zone. The children are actions. */
export function Reasons({ tone, sentences, children }: { tone: Tone; sentences: string[]; children?: ComponentChildren }) {
  return sentences.length === 0 && !children ? null : (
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

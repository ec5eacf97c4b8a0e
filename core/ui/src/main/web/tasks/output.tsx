/** Links to tasks, and the panel that shows one task's sandbox below a table. The chosen task is kept in the URL. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { ActionButton, Card } from '../components';
import { useRights } from '../data/rights';
import { shortTaskId } from '../format';
import { href, setQuery, useRoute } from '../shell/router';
import { type Place, downloadOutputs } from './api';
import { CombinedLogs, Sandbox } from './sandbox';

const PANEL_ID = 'task-output';

const indexIn = (filePrefix = ''): string => filePrefix.replace(/.*\/(\d+)\.$/, 'index $1 in ');

export const taskHref = ({ frameworkId, taskId, agentId }: Partial<Place>): string | undefined =>
  frameworkId && taskId && href(['tasks', frameworkId, taskId], { agent: agentId });

/** Plain text if the task has not been launched. */
export function TaskLink({ children, ...place }: Partial<Place> & { children?: ComponentChildren }) {
  const target = taskHref(place);
  const text = children ?? shortTaskId(place.taskId ?? '');
  return target ? (
    <a href={target} title={place.taskId}>
      {text}
    </a>
  ) : (
    <>{text}</>
  );
}

export function DownloadOutputs({ frameworkId, taskId, agentId }: Partial<Place>) {
  return useRights().may('readFiles') && frameworkId && taskId && agentId ? (
    <ActionButton label={`Download the outputs of ${taskId}`} class="small" run={() => downloadOutputs({ frameworkId, taskId, agentId })}>
      Download
    </ActionButton>
  ) : null;
}

export function OutputButton({ taskId, agentId, filePrefix }: Partial<Place>) {
  const { query } = useRoute();
  const earlier = useRef(taskId);
  // An open log follows its row to the next attempt.
  useEffect(() => {
    const open = query.get('task') === earlier.current && (query.get('logs') ?? '') === (filePrefix ?? '');
    if (open && taskId && taskId !== earlier.current) setQuery({ task: taskId, agent: agentId });
    earlier.current = taskId;
  }, [taskId]);
  const show = () => {
    setQuery({ task: taskId, agent: agentId, logs: filePrefix, all: undefined, view: undefined, file: undefined, dir: undefined });
    requestAnimationFrame(() => {
      const panel = document.getElementById(PANEL_ID);
      panel?.focus();
      panel?.scrollIntoView({ block: 'nearest' });
    });
  };
  return useRights().may('readFiles') && taskId && agentId ? (
    <button type="button" class="small" aria-label={`Logs of ${indexIn(filePrefix)}${taskId}`} onClick={show}>
      Logs
    </button>
  ) : null;
}

interface PanelProps {
  frameworkId?: string;
  fallback?: Partial<Place>;
  /** The tasks whose logs can be shown together, and the number of instances that they were chosen from. */
  instances?: { tasks: Pick<Place, 'taskId' | 'agentId'>[]; total: number };
}

export function OutputPanel({ frameworkId, fallback, instances = { tasks: [], total: 0 } }: PanelProps) {
  const { query } = useRoute();
  const taskId = query.get('task') ?? fallback?.taskId;
  const agentId = query.get('agent') ?? fallback?.agentId;
  if (!useRights().may('readFiles') || !frameworkId || !taskId || !agentId) return null;
  const place = { frameworkId, taskId, agentId, filePrefix: query.get('logs') ?? undefined };
  const { tasks, total } = instances;
  const all = tasks.length > 1 && query.has('all');
  const scope = tasks.length < total ? `the ${tasks.length} oldest instances` : 'all instances';
  const toggle = tasks.length > 1 && (
    <button type="button" class="small" onClick={() => setQuery({ all: all ? undefined : 'true' })}>
      Show {all ? 'one instance' : scope}
    </button>
  );
  return (
    <div id={PANEL_ID} tabIndex={-1}>
      {all ? (
        <Card title={`Output of ${scope}`} actions={toggle}>
          <CombinedLogs places={tasks.map((task) => ({ frameworkId, ...task }))} />
        </Card>
      ) : (
        <Card
          title={`Output of ${indexIn(place.filePrefix)}${shortTaskId(taskId)}`}
          actions={<div class="row">{toggle}<TaskLink {...place}>{place.filePrefix ? 'Open slot' : 'Open task'}</TaskLink></div>}
        >
          <Sandbox key={taskId} place={place} />
        </Card>
      )}
    </div>
  );
}

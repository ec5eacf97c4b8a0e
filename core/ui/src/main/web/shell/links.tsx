/** Where each kind of object has its page. */
import type { Subject, TaskRow } from '../schema';
import { findKind } from '../workloads/kinds';
import { href } from './router';

export const workloadHref = (kind: string, id: string): string => href([...(findKind(kind)?.route ?? ['workloads', kind]), id]);

/** With the agent's ID, the page can show the files of a task that the master no longer has. */
export const taskHref = (task: Pick<TaskRow, 'id' | 'frameworkId' | 'agentId'>): string =>
  href(['tasks', task.frameworkId, task.id], { agent: task.agentId });

export function subjectHref({ type, id, kind = '', frameworkId = '' }: Subject): string | undefined {
  switch (type) {
    case 'workload':
      return workloadHref(kind, id);
    case 'task':
      return href(['tasks', frameworkId, id]);
    case 'agent':
    case 'framework':
    case 'role':
    case 'volume':
      return href([`${type}s`, id]);
    case 'plugin':
    case 'secret':
      return href([`${type}s`]);
    default:
      return undefined;
  }
}

export const RoleLink = ({ role }: { role: string }) => <a href={href(['roles', role])}>{role}</a>;

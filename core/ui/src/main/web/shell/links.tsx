/** Where each kind of object has its page. */
import type { Subject, TaskRow } from '../schema';
import { href } from './router';

const AREA_OF_KIND = new Map(Object.entries({ service: 'services', pod: 'pods', cron: 'jobs', batch: 'batches', pool: 'pools' }));

export function workloadHref(kind: string, id: string): string {
  const area = AREA_OF_KIND.get(kind);
  return href(area ? [area, id] : ['workloads', kind, id]);
}

/** The list of a kind that has no page of its own. */
export const listOfKind = (kind: string): [title: string, href: string] => (kind === 'engine' ? ['Engines', '#/engines'] : ['All workloads', '#/workloads']);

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

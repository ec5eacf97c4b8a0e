/** The tasks that a plugin reports for a workload, and their logs. */
import { ClientTable, type Column, Empty, StatusBadge } from '../components';
import { shortTaskId } from '../format';
import type { WorkloadDetail } from '../schema';
import { taskHref } from '../shell/links';
import { href, useQuery } from '../shell/router';
import { Sandbox } from '../tasks/sandbox';

type Task = WorkloadDetail['tasks'][number] & { frameworkId: string };

const COLUMNS: Column<Task>[] = [
  { id: 'id', title: 'Task', value: (task) => task.id, cell: (task) => <a href={taskHref(task)}>{shortTaskId(task.id)}</a> },
  { id: 'component', title: 'Component', value: (task) => task.component },
  { id: 'state', title: 'Status', value: (task) => task.state, cell: (task) => <StatusBadge status={task.state} /> },
  { id: 'agent', title: 'Agent', value: (task) => task.agentId, cell: (task) => <a href={href(['agents', task.agentId])}>{task.agentId}</a> },
];

export function WorkloadTasks({ tasks }: { tasks: Task[] }) {
  return <ClientTable title="Tasks" columns={COLUMNS} rows={tasks} rowKey={(task) => task.id} empty="No tasks." />;
}

export function WorkloadLogs({ tasks }: { tasks: Task[] }) {
  const [chosen, choose] = useQuery('task');
  const task = tasks.find(({ id }) => id === chosen) ?? tasks[0];
  if (!task) return <Empty>No tasks.</Empty>;
  return (
    <>
      <div class="row">
        <select aria-label="Task" value={task.id} onChange={(event) => choose(event.currentTarget.value)}>
          {tasks.map(({ id, component }) => (
            <option key={id} value={id}>{`${component}: ${shortTaskId(id)}`}</option>
          ))}
        </select>
      </div>
      <Sandbox key={task.id} place={{ frameworkId: task.frameworkId, taskId: task.id, agentId: task.agentId }} />
    </>
  );
}

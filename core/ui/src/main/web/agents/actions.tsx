import { ActionButton, DialogButton, Field, FormDialog, Notice, confirmingLosses, toast } from '../components';
import { apiPath, call } from '../data/http';
import { useRights } from '../data/rights';
import { useData } from '../data/use-data';
import { plural, shortenIds } from '../format';
import type { AgentDetail, DrainPlan, DrainRequest } from '../schema';

function DrainDialog({ agent, onClose }: { agent: AgentDetail; onClose: () => void }) {
  const plan = useData<DrainPlan>(apiPath('agents', agent.id, 'drain-plan')).data;
  const drain = async (values: FormData) => {
    const seconds = (name: string) => (values.get(name) ? Number(values.get(name)) : undefined);
    const body: DrainRequest = { deadlineSeconds: seconds('deadline'), maxGracePeriodSeconds: seconds('grace'), markGone: agent.drain?.markGone };
    await call('POST', apiPath('agents', agent.id, 'drain'), body);
    toast(`Draining ${agent.hostname}.`);
  };
  return (
    <FormDialog title={`Drain ${agent.hostname}?`} submit="Drain agent" danger onSubmit={drain} onClose={onClose}>
      <p>
        This agent runs {plural(agent.tasks, 'task')}. Service instances and named volumes move first, if another agent can take them. The remaining tasks are killed at the
        deadline, and stay down until an agent has room for them. You can reactivate the agent when it is empty, or while named volumes are left.
      </p>
      {plan?.warnings.map((warning) => (
        <Notice key={warning} tone="warn">
          {shortenIds(warning)}
        </Notice>
      ))}
      <Field label="Deadline in seconds" hint="How long services have to move, and jobs to finish. 0 kills all tasks at once.">
        <input name="deadline" type="number" min={0} required defaultValue="300" />
      </Field>
      <Field label="Maximum grace period in seconds" hint="The time between SIGTERM and SIGKILL. Leave empty to use each task's own.">
        <input name="grace" type="number" min={0} />
      </Field>
    </FormDialog>
  );
}

export function AgentActions({ agent }: { agent: AgentDetail }) {
  const { may } = useRights();
  if (agent.status === 'gone') return null;
  const post = (command: string) => () => call('POST', apiPath('agents', agent.id, command));
  const toggle = agent.deactivatedAt || agent.drain ? 'Reactivate' : 'Deactivate';
  const mayToggle = may(toggle === 'Reactivate' ? 'reactivateAgents' : 'deactivateAgents');
  const markGone = {
    title: `Mark ${agent.hostname} as gone?`,
    text: "This cannot be undone. The agent's tasks and reservations are lost, and it cannot register again. If it has data, you are shown that next.",
    action: 'Remove agent permanently',
  };
  return (
    <>
      {mayToggle && (agent.drain?.state !== 'DRAINING' || !!agent.drain.namedVolumes) && <ActionButton label={toggle} run={post(toggle.toLowerCase())} />}
      {may('drainAgents') && agent.drain?.state !== 'DRAINED' && <DialogButton text="Drain">{(close) => <DrainDialog agent={agent} onClose={close} />}</DialogButton>}
      {may('markAgentsGone') && (!agent.connected || agent.drain?.state === 'DRAINED') && <ActionButton class="danger" label="Mark gone" question={markGone} run={() => confirmingLosses((lose) => call('POST', apiPath('agents', agent.id, 'gone'), { lose }))} />}
    </>
  );
}

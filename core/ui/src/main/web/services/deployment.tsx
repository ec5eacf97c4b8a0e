/** The progress and controls of a deployment. */
import { ActionButton, Badge, Card, MayChange, Meter, Time, type Tone, statusTone } from '../components';
import { call } from '../data/http';
import { formatNumber } from '../format';
import { Reasons } from '../workloads/status';
import type { Deployment, InstanceCounts, Service } from './api';

const STATES: Record<Deployment['state'], [Tone, string]> = {
  running: ['info', 'in progress'],
  'rolling-back': ['warn', 'rolling back'],
  'awaiting-promotion': ['warn', 'awaiting promotion'],
  paused: ['warn', 'paused'],
  failed: ['bad', 'failed'],
};

export function DeploymentCard({ service, deployment }: { service: Service; deployment: Deployment }) {
  const { id, state, available, goal, step, currentStep, totalSteps, canary, deadline } = deployment;
  const [tone, words] = STATES[state];
  const send = (command: string) => () => call('POST', `/v2/deployments/${id}/${command}`);
  const halted = state === 'paused' || state === 'failed';
  const controls = (
    <MayChange kind={service.kind}>
      {state === 'awaiting-promotion' && <ActionButton label="Promote" class="primary" run={send('promote')} />}
      <ActionButton label={halted ? 'Resume' : 'Pause'} run={send(halted ? 'resume' : 'pause')} />
    </MayChange>
  );
  return (
    <Card title="Deployment" actions={controls}>
      <div class="row">
        <Badge tone={tone}>{words}</Badge>
        {step > currentStep
          ? `Waiting for step ${currentStep} of ${totalSteps}`
          : `${formatNumber(available)} of ${formatNumber(goal)} ${canary ? 'canaries' : 'instances'} available`}
        {deadline && (
          <span class="muted">
            · deadline <Time iso={deadline} />
          </span>
        )}
      </div>
      <div class="columns">
        <InstanceBar title="New instances" counts={service.current} desired={service.instances} />
        <InstanceBar title="Old instances" counts={service.outdated} desired={service.instances} />
      </div>
      {(state === 'paused' || state === 'awaiting-promotion') && service.waiting === 0 && <Reasons tone="warn" sentences={service.failingChecks} />}
    </Card>
  );
}

function InstanceBar({ title, counts, desired }: { title: string; counts: InstanceCounts; desired: number }) {
  const entries = Object.entries(counts).sort();
  const total = entries.reduce((sum, [, count]) => sum + count, 0);
  return (
    <div>
      <strong>{title}</strong>{' '}
      <span class="muted">{entries.map(([status, count]) => `${formatNumber(count)} ${status}`).join(', ') || 'none'}</span>
      <Meter total={Math.max(total, desired)} segments={entries.map(([status, value]) => ({ value, tone: statusTone(status) }))} />
    </div>
  );
}

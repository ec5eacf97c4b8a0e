/** The progress and controls of a service's deployment. */
import { type App, type Explanation, actions } from './api';
import { Badge, type Deed, Moment, type Tone, confirm, useNow } from './pieces';

const TONES: Record<string, Tone> = { failed: 'bad', paused: 'calm', 'awaiting-promotion': 'good' };

export function Deployment({ app, explanation, deed }: { app: App; explanation: Explanation; deed: Deed }) {
  const now = useNow();
  const { deployment, failedDeployment, failingChecks } = explanation;
  const failure = failedDeployment && (
    <p class="note bad">
      The deployment of version {failedDeployment.version} failed: {failedDeployment.message}
    </p>
  );
  if (!deployment) {
    return failure ?? null;
  }
  const { id, state, available, goal } = deployment;
  const control = (name: string) => (
    <button type="button" disabled={deed.busy} onClick={() => deed.run(name, () => actions.control(id, name.toLowerCase()))}>
      {name}
    </button>
  );
  return (
    <section class="card" aria-label={`Deployment of ${app.id}`} data-testid="deployment">
      <div class="row">
        <strong>Deployment</strong>
        <Badge word={state.replace('-', ' ')} tone={TONES[state] ?? 'busy'} />
        <progress aria-label="Deployment progress" value={available} max={Math.max(1, goal)} />
        <span>
          {deployment.step > deployment.currentStep
            ? `Waiting for step ${deployment.currentStep} of ${deployment.totalSteps}`
            : `${available} of ${goal} ${deployment.canary ? 'canaries' : 'instances'} available`}
        </span>
        {deployment.deadline && (
          <span class="dim">
            Deadline <Moment iso={deployment.deadline} now={now} />
          </span>
        )}
        {state === 'awaiting-promotion' && control('Promote')}
        {control(state === 'paused' || state === 'failed' ? 'Resume' : 'Pause')}
      </div>
      {state !== 'failed' && failingChecks?.map((sentence) => <p key={sentence}>{sentence}</p>)}
      {failure}
    </section>
  );
}

export function RollbackButton({ app, deed }: { app: App; deed: Deed }) {
  const ask = () =>
    confirm({
      title: `Roll back ${app.id}?`,
      text: 'The service will return to its previous healthy configuration. This overrides a deployment in progress.',
      yes: 'Roll back service',
      then: () => deed.run('Roll back', () => actions.rollBack(app.id)),
    });
  return (
    <button type="button" disabled={deed.busy} onClick={ask}>
      Roll back
    </button>
  );
}

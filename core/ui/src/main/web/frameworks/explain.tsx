/** Why work is waiting: the offers that its scheduler rejected, and the rules by which the master withholds others. */
import { Badge, Card, Dialog, DialogButton, Facts, Loaded, Notice, Time, describeAmounts } from '../components';
import { apiPath, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatNumber, formatTime, humanize, plural, shortenIds } from '../format';
import { Remedy } from '../roles/shares';
import type { Claimant, OfferExplanation, WaitingWork } from '../schema';

const POLLING = { intervalMillis: 10_000 };
const RECENT_DECISIONS = 5;

function Rule({ refusal, agents }: { refusal: Claimant['refusals'][number]; agents: number }) {
  return (
    <div class="section">
      <p>
        <Badge tone="warn">{refusal.rule}</Badge> {formatNumber(refusal.count)} of {plural(agents, 'agent')}
      </p>
      {refusal.examples.map(({ agentId, sentence, advice }) => (
        <p key={agentId}>
          {shortenIds(sentence)}
          {advice.map((step) => (
            <small>To fix: {shortenIds(step.sentence)}</small>
          ))}
        </p>
      ))}
    </div>
  );
}

function RoleOffers({ claimant: { role, starved, offered, refusals, agents, lately, waiting } }: { claimant: Claimant }) {
  return (
    <Card title={`Offers to role ${role}`}>
      {starved && (
        <Notice tone="warn">
          Starved since {formatTime(starved.since)}, with {plural(starved.preempted, 'task')} preempted for role {starved.role}: {starved.sentence}
        </Notice>
      )}
      {waiting?.map((demand) => (
        <div key={demand.id}>
          <strong>
            {demand.id}: {plural(demand.tasks, 'task')} waiting
          </strong>
          <Remedy demand={demand} />
        </div>
      ))}
      {offered.count > 0 && <p>{plural(offered.count, 'agent')} will be offered next.</p>}
      {refusals.map((refusal) => (
        <Rule key={refusal.rule} refusal={refusal} agents={agents} />
      ))}
      {lately.length > 0 && (
        <details>
          <summary>Recent decisions</summary>
          {lately.slice(-RECENT_DECISIONS).map(({ at, kind, sentence }) => (
            <small>
              <Time iso={at} />, {humanize(kind)}: {sentence}
            </small>
          ))}
        </details>
      )}
    </Card>
  );
}

function Offers({ frameworkId, work }: { frameworkId: string; work?: WaitingWork }) {
  const parameter = (name: string) => (['cpus', 'mem', 'disk', 'gpus'].includes(name) ? name : `resource.${name}`);
  const wants = Object.entries(work?.wants ?? {}).map(([name, amount]) => [parameter(name), amount]);
  const path = withQuery(apiPath('explain', 'frameworks', frameworkId), { role: work?.role, ...Object.fromEntries(wants) });
  return (
    <Loaded result={useData<OfferExplanation>(path, POLLING)}>
      {({ claimants, nobody }) => (nobody ? <p>{nobody.sentence}</p> : claimants.map((claimant) => <RoleOffers key={claimant.role} claimant={claimant} />))}
    </Loaded>
  );
}

function Work({ work }: { work: WaitingWork }) {
  const rejections = work.deciders?.map(({ decider, offers, reason }) => <p>{`${plural(offers, 'offer')} by ${decider}: ${humanize(reason)}`}</p>);
  return (
    <>
      <Facts
        items={[
          ['Waiting', plural(work.waiting, 'task')],
          ['Each needs', describeAmounts(work.wants)],
          work.offersConsidered !== undefined && ['Considered', plural(work.offersConsidered, 'offer')],
          rejections?.length ? ['Rejected', rejections] : null,
          ['Closest match', work.nearestMiss?.sentence],
        ]}
      />
      {work.frameworkId && <Offers frameworkId={work.frameworkId} work={work} />}
    </>
  );
}

interface Props {
  /** The ID of a framework, unless a plugin or the work itself is given. */
  id: string;
  plugin?: string;
  work?: WaitingWork;
}

function Explanation({ id, plugin, work }: Props) {
  const fetched = useData<WaitingWork>(plugin && apiPath('explain', 'work', plugin, ...id.split('/').filter(Boolean)), POLLING);
  if (plugin) return <Loaded result={fetched}>{(data) => <Work work={data} />}</Loaded>;
  return work ? <Work work={work} /> : <Offers frameworkId={id} />;
}

export function Explain(props: Props) {
  return (
    <DialogButton text="Explain" label={`Explain ${props.id}`}>
      {(close) => (
        <Dialog wide title={`Scheduling of ${props.id}`} onClose={close}>
          <section class="stack" aria-label="Scheduling explanation">
            <Explanation {...props} />
          </section>
        </Dialog>
      )}
    </DialogButton>
  );
}

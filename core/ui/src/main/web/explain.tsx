/** Why something waits, asked of the plugin that runs it and of the master: rule by rule, with what would have to change. */
import { useState } from 'preact/hooks';
import { count } from './amounts';
import { type Advice, type OfferExplanation, type WaitingWork, explainActions } from './api';

interface Answer {
  work?: WaitingWork;
  offers?: OfferExplanation;
  problem?: string;
}

async function ask(plugin: string | undefined, id: string): Promise<Answer> {
  try {
    const work = plugin === undefined ? undefined : await explainActions.work(plugin, id);
    const frameworkId = plugin === undefined ? id : work?.frameworkId;
    return { work, offers: frameworkId === undefined ? undefined : await explainActions.offers(frameworkId, work) };
  } catch (refused) {
    return { problem: refused instanceof Error ? refused.message : String(refused) };
  }
}

/** @param plugin whose work has that id; without it the id is a framework's */
export function Explain({ plugin, id }: { plugin?: string; id: string }) {
  const [answer, setAnswer] = useState<Answer>();
  return (
    <>
      <button type="button" aria-label={`Explain ${id}`} onClick={() => void ask(plugin, id).then(setAnswer)}>
        Explain
      </button>
      {answer && (
        <section class="card" aria-label="Scheduling explanation">
          {answer.problem && <p role="alert">{answer.problem}</p>}
          {answer.work && <Work work={answer.work} />}
          {answer.offers?.claimants.map((claimant) => (
            <div key={claimant.role}>
              <h3>Role {claimant.role}</h3>
              {claimant.starved && (
                <p>
                  <strong>starved</strong> since {claimant.starved.since}, {count(claimant.starved.preempted, 'task')} preempted for role{' '}
                  {claimant.starved.role}: {claimant.starved.sentence}
                </p>
              )}
              {claimant.offered.count > 0 && <p>{count(claimant.offered.count, 'agent')} will be offered next.</p>}
              {claimant.refusals.map((refusal) => (
                <div key={refusal.rule}>
                  <p>
                    <strong>{refusal.rule}</strong> {refusal.count} of {count(claimant.agents, 'agent')}
                  </p>
                  <ul>
                    {refusal.examples.map((example) => (
                      <li key={example.agentId}>
                        {example.sentence}
                        {example.advice.map((advice: Advice) => (
                          <small key={advice.sentence}>To fix: {advice.sentence}</small>
                        ))}
                      </li>
                    ))}
                  </ul>
                </div>
              ))}
              <ul class="plain">
                {claimant.lately.slice(-5).map((decision) => (
                  <li key={decision.at + decision.sentence}>
                    <small>
                      {decision.at} {decision.kind.toLowerCase()}: {decision.sentence}
                    </small>
                  </li>
                ))}
              </ul>
            </div>
          ))}
        </section>
      )}
    </>
  );
}

function Work({ work }: { work: WaitingWork }) {
  return (
    <>
      <p>
        {work.waiting} waiting, {count(work.offersConsidered ?? 0, 'offer')} considered.
      </p>
      {(work.deciders ?? []).map((decider) => (
        <p key={`${decider.decider} ${decider.reason}`}>
          {decider.decider} rejected {count(decider.offers, 'offer')}: {decider.reason.toLowerCase()}
        </p>
      ))}
      {work.nearestMiss && <p>Closest match: {work.nearestMiss.sentence}</p>}
    </>
  );
}

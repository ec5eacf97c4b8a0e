/** What needs an operator's attention, worst first. */
import { Card, type Column, Loaded, Notice, PageHeader, ServerTable, StatusBadge, Time, severityColumn, timeColumn } from '../components';
import { listPath } from '../data/http';
import { useData } from '../data/use-data';
import { formatNumber, shortenIds } from '../format';
import { guideFor } from '../manual/guides';
import type { Problem, ProblemPage } from '../schema';
import { subjectHref } from '../shell/links';
import { AlertDelivery } from './alerts';

const TOP_PROBLEMS = 5;

const problemKey = ({ title, subject }: Problem): string => `${subject.id} ${title}`;

function Description({ problem }: { problem: Problem }) {
  return (
    <div class="spacer">
      <a href={subjectHref(problem.subject)}>
        <strong>{problem.title}</strong>
      </a>
      <p class="muted">{shortenIds(problem.message)}</p>
      <a href={guideFor(problem)}>How to fix this</a>
    </div>
  );
}

export function TopProblems() {
  return (
    <Loaded result={useData<ProblemPage>(listPath('problems', { limit: TOP_PROBLEMS }))}>
      {({ items, total }) =>
        total === 0 ? (
          <Notice tone="good">
            <strong>No problems.</strong> Nothing needs your attention.
          </Notice>
        ) : (
          <Card title="Needs attention" actions={total > items.length && <a href="#/problems">All {formatNumber(total)} problems</a>}>
            <ul class="plain feed">
              {items.map((problem) => (
                <li key={problemKey(problem)}>
                  <StatusBadge status={problem.status} />
                  <Description problem={problem} />
                  <Time iso={problem.since} />
                </li>
              ))}
            </ul>
          </Card>
        )
      }
    </Loaded>
  );
}

const COLUMNS: Column<Problem>[] = [
  { ...severityColumn, id: 'rank' },
  { id: 'problem', title: 'Problem', cell: (problem) => <Description problem={problem} /> },
  { ...timeColumn<Problem>('since', 'Since', ({ since }) => since), cell: ({ since }) => (since ? <Time iso={since} /> : <span class="muted">Not recorded</span>) },
];

export function ProblemsPage() {
  return (
    <>
      <PageHeader title="Problems" description="A problem leaves this list when its cause is fixed." />
      <ServerTable title="Problems" path="/moorage/v1/lists/problems" defaultSort="rank" columns={COLUMNS} rowKey={problemKey} empty="No problems." />
      <AlertDelivery />
    </>
  );
}

/** A card or tab that a plugin declares. */
import { type Fact, Facts } from '../components';
import { apiPath, listPath } from '../data/http';
import { useData } from '../data/use-data';
import { Graph, type Span, Timeline } from '../diagrams';
import { workFacts } from '../editor/facts';
import { useDescribed } from '../editor/use-stored';
import { shortTaskId } from '../format';
import type { PageSection, TaskPage } from '../schema';
import { taskHref, workloadHref } from '../shell/links';
import { useHistory } from '../tasks/history-api';
import { isActive } from '../tasks/kill';
import { OutputPanel } from '../tasks/output';
import { Content, DeclaredTable, type Scope, partHref } from './content';
import { useKind } from './kinds';

const TASK_SPANS_MAX = 25;

interface Props {
  section: PageSection;
  scope: Scope;
}

function SectionFacts({ section: { definitionFacts, facts = [] }, scope }: Props) {
  const described = useDescribed(scope.kind, definitionFacts ? scope.id : undefined, { intervalMillis: 10_000 }).data;
  const own = facts.map(({ name, value }): Fact => [name, <Content content={value} scope={scope} />]);
  return <Facts items={[...(described ? workFacts(described.complete) : []), ...own]} />;
}

function SectionTimeline({ section: { spans = [], taskSpans }, scope }: Props) {
  const query = taskSpans && { kind: scope.kind, workload: taskSpans.workload, q: taskSpans.text, limit: TASK_SPANS_MAX };
  const tasks = useData<TaskPage>(query && listPath('tasks', query)).data?.items ?? [];
  const ofTasks = tasks.flatMap((task): Span[] => {
    const { id, status, startedAt: start, updatedAt } = task;
    // An earlier workload may have had this ID.
    if (!start || Date.parse(start) < Date.parse(taskSpans?.since ?? '')) return [];
    return [{ lane: shortTaskId(id), status: status === 'finished' ? 'succeeded' : status, start, end: isActive(task) ? undefined : updatedAt, href: taskHref(task) }];
  });
  // A master that has restarted knows the tasks that ended earlier only from the history.
  const past = useHistory(taskSpans && { workload: taskSpans.workload, task: taskSpans.text, limit: TASK_SPANS_MAX }).data?.tasks ?? [];
  const ofPast = past
    .filter(({ id, launchedAt }) => Date.parse(launchedAt) >= Date.parse(taskSpans?.since ?? '') && !tasks.some((task) => task.id === id))
    .slice(0, TASK_SPANS_MAX - tasks.length)
    .flatMap((run): Span[] => {
      const { id, startedAt: start, end } = run;
      return start && end ? [{ lane: shortTaskId(id), status: end.outcome === 'finished' ? 'succeeded' : end.outcome, start, end: end.at, href: taskHref(run) }] : [];
    });
  const own = spans.map(({ target: [link], ...span }) => ({ ...span, href: link && partHref(link, scope) }));
  return (
    <>
      <Timeline spans={[...own, ...[...ofTasks, ...ofPast].sort((a, b) => Date.parse(a.start) - Date.parse(b.start))]} />
      {tasks.length + ofPast.length === TASK_SPANS_MAX && <p class="muted">Showing the {TASK_SPANS_MAX} most recent tasks.</p>}
    </>
  );
}

/** The table of the first tab has the page's own parameters for search and order. */
export function SectionBody({ section, scope, first }: Props & { first?: boolean }) {
  const { id, title, definitionFacts, facts, lines, nodes, spans, table, output } = section;
  const frameworkId = useKind(scope.kind)?.frameworkId;
  const graph = nodes?.map((node) => ({
    ...node,
    href: workloadHref(scope.kind, node.id) + (nodes.some((one) => one.id === scope.id) ? `?tab=${encodeURIComponent(id ?? '')}` : ''),
    current: node.id === scope.id,
    parents: node.parents.map(({ name, condition }) => ({ name, condition: condition || undefined })),
  }));
  return (
    <>
      {(definitionFacts || facts) && <SectionFacts section={section} scope={scope} />}
      {lines && (
        <ul class="plain lines">
          {lines.map((line) => (
            <li>
              <Content content={line} scope={scope} />
            </li>
          ))}
        </ul>
      )}
      {graph && <Graph nodes={graph} />}
      {spans && <SectionTimeline section={section} scope={scope} />}
      {table && <DeclaredTable table={table} path={apiPath('workloads', scope.kind, scope.id)} prefix={first ? '' : `${id ?? title}.`} scope={scope} />}
      {output && <OutputPanel frameworkId={frameworkId} fallback={output.first} instances={output.instances} />}
    </>
  );
}

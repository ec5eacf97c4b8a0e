/** Draws the text, links, buttons and tables that a plugin declares. None of it is read as markup. */
import { type Column, ExternalLink, MayChange, Meter, ServerTable, StatusBadge, Time, statusTone } from '../components';
import { apiPath, withQuery } from '../data/http';
import { formatDuration, formatTime, localizeTimes, shortenIds } from '../format';
import type { PageContent, PageRows, PageTable } from '../schema';
import { workloadHref } from '../shell/links';
import { href } from '../shell/router';
import { KillButton } from '../tasks/kill';
import { DownloadOutputs, OutputButton, TaskLink, taskHref } from '../tasks/output';
import { DeclaredButton } from './actions';
import { findKind } from './kinds';
import { ChangesButton } from './versions';

type Part = PageContent[number];

/** The workload whose page has the content. */
export interface Scope {
  kind: string;
  id: string;
}

function Progress({ part: { text, done, total = 0, segments = [] } }: { part: Part }) {
  return (
    <div role="progressbar" aria-label={text} aria-valuemax={total} aria-valuenow={done}>
      {text}
      <Meter total={total} segments={segments.map(({ status, count }) => ({ value: count, tone: statusTone(status) }))} />
    </div>
  );
}

/** The target of a link to a workload or task. */
export function partHref({ type, kind = '', id = '', task }: Part, scope: Scope): string | undefined {
  return type === 'workload' ? workloadHref(kind, id) : taskHref({ frameworkId: findKind(scope.kind)?.frameworkId, ...task });
}

function draw(part: Part, scope: Scope, small: boolean) {
  const { type, text, id = '', task, button } = part;
  const { kind } = scope;
  const editorLink = (target: string) => (
    <MayChange kind={kind}>
      <a class="button" href={target}>
        {text}
      </a>
    </MayChange>
  );
  switch (type) {
    case 'text':
      return localizeTimes(shortenIds(text));
    case 'detail':
      return <small>{shortenIds(text)}</small>;
    case 'status':
      return <StatusBadge status={text} />;
    case 'time':
      return <Time iso={text} />;
    case 'date':
      return formatTime(text);
    case 'duration':
      return formatDuration(Number(text));
    case 'break':
      return <br />;
    case 'link':
      return <ExternalLink url={part.url ?? ''}>{text}</ExternalLink>;
    case 'workload':
      return <a href={partHref(part, scope)}>{text}</a>;
    case 'agent':
      return <a href={href(['agents', id])}>{shortenIds(text)}</a>;
    case 'task':
      return (
        <TaskLink frameworkId={findKind(kind)?.frameworkId} {...task}>
          {text || undefined}
        </TaskLink>
      );
    case 'logs':
      return <OutputButton {...task} />;
    case 'outputs':
      return <DownloadOutputs frameworkId={findKind(kind)?.frameworkId} {...task} />;
    case 'kill':
      return <KillButton small kind={kind} workload={scope.id} taskId={id} />;
    case 'button':
      return <MayChange kind={kind}>{button && <DeclaredButton {...scope} small={small} button={button} />}</MayChange>;
    case 'changes':
      return <ChangesButton path={apiPath('workloads', kind, scope.id)} version={id} />;
    case 'edit':
      return editorLink(`${workloadHref(kind, id)}/edit`);
    case 'copy':
      return editorLink(href(['create'], { kind, from: id }));
    case 'progress':
      return <Progress part={part} />;
  }
}

export function Content({ content = [], scope, small = false }: { content?: PageContent; scope: Scope; small?: boolean }) {
  // A button keeps its state, such as an open dialog, when the parts before it change.
  const key = ({ type, button }: Part, index: number) => (button ? `${button.action} ${button.text}` : `${type} ${content.slice(0, index).filter((part) => part.type === type).length}`);
  return <>{content.map((part, index) => <Spaced key={key(part, index)} first={index === 0} part={part} scope={scope} small={small} />)}</>;
}

const Spaced = ({ first, part, scope, small }: { first: boolean; part: Part; scope: Scope; small: boolean }) => (
  <>
    {!first && ' '}
    {draw(part, scope, small)}
  </>
);

type Row = PageRows['items'][number];

export function DeclaredTable({ table, path, prefix, scope }: { table: PageTable; path: string; prefix?: string; scope: Scope }) {
  const columns = table.columns.map(
    ({ title, sort }, index): Column<Row> => ({
      id: sort ?? title,
      title,
      sortable: !!sort,
      cell: ({ cells }) => <Content small content={cells[index]} scope={scope} />,
    }),
  );
  const rows = withQuery(path, { view: 'table', table: table.title });
  return <ServerTable title={table.title} path={rows} prefix={prefix} defaultSort={table.sort} columns={columns} rowKey={(row) => row.key} empty={table.empty} />;
}

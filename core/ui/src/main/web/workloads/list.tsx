/** The lists of workloads: one for each declared kind, one of all kinds, and one of deployments. */
import { Plus } from 'lucide';
import { type Column, Icon, Loading, MayChange, PageHeader, QuerySelect, Ratio, Section, ServerTable, StatusBadge, resourceColumns, roleColumn, statusColumn, timeColumn, withActions } from '../components';
import { apiPath, withQuery } from '../data/http';
import { useRights } from '../data/rights';
import { shortImage, withArticle } from '../format';
import type { WorkloadRow } from '../schema';
import { workloadHref } from '../shell/links';
import { href, useQuery } from '../shell/router';
import { DeclaredButton } from './actions';
import { DeclaredTable } from './content';
import { type KindList, useCatalog, useKindPage, useList } from './kinds';
import { RebalanceButton, RebalanceProgress } from './rebalance';
import { UploadButton } from './upload';

const LIST = { path: '/moorage/v1/lists/workloads', defaultSort: 'status', rowKey: (row: WorkloadRow) => `${row.kind} ${row.id}` };
/** The columns of a kind by which the master can sort. */
const SORTABLE = ['running', 'failed', 'nextRunAt', 'lastRunAt', 'submittedAt'];
const DEFAULT_COLUMNS = [
  { key: 'ready', title: 'Ready' },
  { key: 'role', title: 'Role' },
];

/** A row is tagged if it is not of the list's own kind, or has a type of its own. */
const nameColumn = (listed?: string): Column<WorkloadRow> => ({
  id: 'id',
  title: 'Name',
  sortable: true,
  cell: ({ kind, id, details }) => (
    <>
      <a href={workloadHref(kind, id)}>{id}</a> {listed && kind !== listed && <span class="count">{kind}</span>}
      {!!details.steps && <span class="count">{details.type}</span>}
      <small class="one-line">{details.image ? shortImage(details.image) : details.command}</small>
    </>
  ),
});

const readyColumn: Column<WorkloadRow> = {
  id: 'ready',
  title: 'Ready',
  sortable: true,
  cell: ({ ready, desired }) => (ready + desired > 0 ? <Ratio value={ready} total={desired} tone="good" /> : '–'),
};

function declaredColumns({ key, title }: { key: string; title: string }): Column<WorkloadRow>[] {
  if (key === 'ready') return [{ ...readyColumn, title }];
  if (key === 'role') return [{ ...roleColumn, title }];
  if (key === 'resources') return resourceColumns<WorkloadRow>((row) => row.resources);
  if (key === 'changedAt') return [timeColumn(key, title, (row) => row.changedAt)];
  const value = ({ details }: WorkloadRow) => (details as Record<string, string | number | undefined>)[key];
  const column = { id: key, title, sortable: SORTABLE.includes(key) };
  if (key.endsWith('At')) return [{ ...timeColumn<WorkloadRow>(key, title, (row) => value(row)?.toString()), ...column }];
  if (key.endsWith('Result')) return [{ ...column, cell: (row) => value(row) && <StatusBadge status={String(value(row))} /> }];
  return [{ ...column, value, numeric: column.sortable }];
}

function Workloads({ list }: { list: KindList }) {
  const { kind, kinds, title, rowButton, sort = LIST.defaultSort, columns: declared = DEFAULT_COLUMNS } = list;
  const columns = [nameColumn(kind), statusColumn, ...declared.flatMap(declaredColumns)];
  if (rowButton) {
    const button = ({ kind, id }: WorkloadRow) => <DeclaredButton small kind={kind} id={id} button={{ ...rowButton, label: rowButton.label?.replace('ID', () => id) }} />;
    columns.push({ id: 'actions', title: 'Actions', cell: button });
  }
  const shown = withActions(useRights().changesKind(kind), columns);
  return <ServerTable {...LIST} title={title} defaultSort={sort} filter={{ kind: kinds.join() }} columns={shown} empty="None yet. Start one with “moor run FILE”." />;
}

export function KindListPage({ kind: name }: { kind: string }) {
  const list = useList(name);
  const tables = useKindPage(list?.kind ?? name, 5_000).data?.tables ?? [];
  const catalog = useCatalog().data;
  if (!list) return catalog?.kinds.every((one) => one.name !== name) ? <PageHeader title="Page not found" description={`This cluster has no kind '${name}'.`} /> : <Loading />;
  const { kind, title, description, rebalancing, examples: [example] = [] } = list;
  const rebalancePath = rebalancing && withQuery(apiPath('workloads', kind), { view: 'rebalance' });
  return (
    <>
      <PageHeader title={title} description={description}>
        <MayChange kind={kind}>
          {rebalancePath && <RebalanceButton title={title} path={rebalancePath} />}
          {list.archives && <UploadButton kind={kind} />}
          {example && (
            <a class="button primary" href={href(['create'], { kind: example.name })}>
              <Icon icon={Plus} /> Create {withArticle(example.title.toLowerCase())}
            </a>
          )}
        </MayChange>
      </PageHeader>
      <MayChange kind={kind}>{rebalancePath && <RebalanceProgress path={rebalancePath} />}</MayChange>
      {list.list ? <DeclaredTable table={list.list} path={apiPath('workloads', kind)} scope={{ kind, id: '' }} /> : <Workloads list={list} />}
      {tables.map((table, index) => (
        <Section key={table.title} title={table.title}>
          <DeclaredTable table={table} path={apiPath('workloads', kind)} prefix={`table${index}.`} scope={{ kind, id: '' }} />
        </Section>
      ))}
    </>
  );
}

const COLUMNS: Column<WorkloadRow>[] = [nameColumn(), { id: 'kind', title: 'Kind', sortable: true, value: (row) => row.kind }, statusColumn, readyColumn, roleColumn];

export function WorkloadTable({ role }: { role?: string }) {
  const [kind] = useQuery('kind');
  const kinds = useCatalog().data?.kinds.map(({ name }) => name) ?? [];
  return (
    <ServerTable {...LIST} title="Workloads" filter={{ kind, role }} columns={COLUMNS} empty="No workloads. Start one with “moor run FILE”.">
      <QuerySelect name="kind" options={kinds} />
    </ServerTable>
  );
}

export function WorkloadsPage() {
  return (
    <>
      <PageHeader title="All workloads" description="Work of every kind, including the kinds that plugins add." />
      <WorkloadTable />
    </>
  );
}

export function DeploymentsPage() {
  const columns: Column<WorkloadRow>[] = [
    ...COLUMNS,
    { id: 'deployment', title: 'Deployment', cell: ({ details }) => <code title={details.deployment}>{details.deployment?.slice(0, 8)}</code> },
    timeColumn('changedAt', 'Started', (row) => row.changedAt),
  ];
  return (
    <>
      <PageHeader title="Deployments" description="Workloads with a change in progress. Open one to pause, promote or roll back." />
      <ServerTable {...LIST} title="Deployments" filter={{ deploying: true }} columns={columns} empty="No deployments are in progress." />
    </>
  );
}

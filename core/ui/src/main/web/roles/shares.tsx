/** How the roles share the pool: their shares over time, what waits, and what is held for it. */
import { Badge, type Column, Empty, Loaded, Meter, Notice, PageHeader, Section, Table, Time, type Tone, describeAmounts, roleColumn, useNow } from '../components';
import { withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatDuration, formatNumber, formatPercent, formatPercentCell, humanize, localizeTimes, plural } from '../format';
import type { HeldResources, RoleShare, ShareHistory, Shares, WaitingDemand } from '../schema';
import { href, useQuery, useRoute } from '../shell/router';
import { Chart } from '../usage/chart';
import { PeriodPicker } from '../usage/plots';

const ROWS_MAX = 100;
const SERIES = ['series-1', 'series-2', 'series-3', 'series-4', 'series-5', 'series-6'] as const;
const REMEDY_TONES: Record<string, Tone> = { fits: 'good', holding: 'info', releasing: 'info', preempting: 'info', 'too-large': 'bad', none: 'neutral' };

function shareTone({ share, fairShare, waitingTasks }: RoleShare): Tone {
  return waitingTasks > 0 && share < fairShare ? 'warn' : 'info';
}

const ROLE_COLUMNS: Column<RoleShare>[] = [
  roleColumn,
  { id: 'weight', title: 'Weight', numeric: true, value: (row) => row.weight },
  { id: 'share', title: 'Share', numeric: true, value: (row) => formatPercentCell(row.share) },
  { id: 'fair', title: 'Fair share', numeric: true, value: (row) => formatPercentCell(row.fairShare) },
  { id: 'bar', title: 'Of its fair share', cell: (row) => <Meter total={row.fairShare} segments={[{ value: row.share, tone: shareTone(row) }]} /> },
  { id: 'waiting', title: 'Waiting tasks', numeric: true, value: (row) => row.waitingTasks },
  { id: 'demanded', title: 'Demand', value: (row) => describeAmounts(row.demanded) || '–' },
  { id: 'held', title: 'Held', value: (row) => describeAmounts(row.held) || '–' },
];

const REVOCABLE_COLUMNS: Column<RoleShare>[] = [
  roleColumn,
  { id: 'share', title: 'Revocable share', numeric: true, value: (row) => formatPercentCell(row.revocableShare ?? 0) },
  { id: 'fair', title: 'Fair revocable share', numeric: true, value: (row) => formatPercentCell(row.fairRevocableShare ?? 0) },
  { id: 'bar', title: 'Of its fair share', cell: (row) => <Meter total={row.fairRevocableShare ?? 0} segments={[{ value: row.revocableShare ?? 0, tone: 'info' }]} /> },
];

/** What the master does for a demand, and what the user can do. */
export function Remedy({ demand: { remedy, message, fix } }: { demand: WaitingDemand }) {
  return (
    <p class="remedy">
      <Badge tone={REMEDY_TONES[remedy] ?? 'warn'}>{humanize(remedy.replaceAll('-', ' '))}</Badge> {localizeTimes(message)} {fix}
    </p>
  );
}

/** Work that backs off after a failure begins to wait when its delay ends. */
const WaitingSince = ({ iso }: { iso: string }) => (Date.parse(iso) > useNow() + 1_000 ? <span class="muted">Delayed</span> : <Time iso={iso} />);

const WAITING_COLUMNS: Column<WaitingDemand>[] = [
  { id: 'id', title: 'Workload', value: (row) => row.id },
  { id: 'framework', title: 'Framework', cell: (row) => <a href={href(['frameworks', row.frameworkId])}>{row.framework}</a> },
  roleColumn,
  { id: 'tasks', title: 'Tasks', numeric: true, value: (row) => formatNumber(row.tasks) + (row.together ? ' together' : '') },
  { id: 'since', title: 'Since', cell: (row) => <WaitingSince iso={row.since} /> },
  { id: 'remedy', title: 'Remedy', cell: (row) => <Remedy demand={row} /> },
];

const HOLD_COLUMNS: Column<HeldResources>[] = [
  { id: 'id', title: 'Held for', value: (row) => (row.replacement ? `Replacement of ${row.id}` : row.id) },
  roleColumn,
  { id: 'agent', title: 'Agent', cell: (row) => <a href={href(['agents', row.agentId])}>{row.hostname}</a> },
  { id: 'resources', title: 'Resources', value: (row) => describeAmounts(row.resources) },
  { id: 'awaited', title: 'Awaited tasks', numeric: true, value: (row) => row.awaitedTasks },
];

function Omitted({ shown, total }: { shown: number; total: number }) {
  return total > shown ? <Notice tone="info">The table lists the first {shown} of {formatNumber(total)}.</Notice> : null;
}

function Plot({ history: { times, roles, rolesInAll, stepSeconds } }: { history: ShareHistory }) {
  if (roles.length === 0) return <Empty>No tasks ran in this period. Shares are recorded every 10 seconds.</Empty>;
  // A step that no master recorded breaks the lines.
  const steps = times.flatMap((time, index) => [{ time, index }, ...((times[index + 1] ?? 0) > time + stepSeconds ? [{ time: time + stepSeconds, index: -1 }] : [])]);
  const lines = roles.map(({ role, shares }, line) => ({ label: role, tone: SERIES[line] ?? 'series-6', values: steps.map(({ index }) => shares[index] ?? null) }));
  return (
    <>
      <Chart title="Dominant share" times={steps.map(({ time }) => time)} lines={lines} format={formatPercent} />
      <small class="muted">
        Means over {formatDuration(stepSeconds)}, for each role without its child roles.{rolesInAll > roles.length && ` These are the largest of ${plural(rolesInAll, 'role')}.`}
      </small>
    </>
  );
}

function Current({ shares }: { shares: Shares }) {
  const revocable = shares.roles.filter((row) => row.revocableShare !== undefined);
  return (
    <>
      <Section title="Now">
        <Table title="Shares" rows={shares.roles} columns={ROLE_COLUMNS} rowKey={(row) => row.role} empty="No role uses or waits for resources." />
        <Omitted shown={shares.roles.length} total={shares.rolesInAll} />
      </Section>
      {revocable.length > 0 && (
        <Section title="Revocable resources">
          <Table title="Revocable resources" rows={revocable} columns={REVOCABLE_COLUMNS} rowKey={(row) => row.role} empty="No role uses or waits for revocable resources." />
        </Section>
      )}
      <Section title="Waiting work">
        <Table title="Waiting work" rows={shares.waiting} columns={WAITING_COLUMNS} rowKey={(row) => `${row.frameworkId} ${row.id}`} empty="No framework reports waiting tasks." />
        <Omitted shown={shares.waiting.length} total={shares.waitingInAll} />
      </Section>
      <Section title="Holds">
        <Table title="Holds" rows={shares.holds} columns={HOLD_COLUMNS} rowKey={(row) => `${row.agentId} ${row.frameworkId} ${row.id}`} empty="No resources are held." />
        <Omitted shown={shares.holds.length} total={shares.holdsInAll} />
      </Section>
    </>
  );
}

export function SharesPage() {
  const role = useRoute().query.get('role') ?? undefined;
  const [from, setFrom] = useQuery('period', '15m');
  const history = useData<ShareHistory>(withQuery('/moorage/v1/shares/history', { role, from }), { intervalMillis: 10_000, keepPrevious: true });
  const current = useData<Shares>(withQuery('/moorage/v1/shares', { role, limit: ROWS_MAX }));
  return (
    <>
      <PageHeader title={role ? `Shares within role ${role}` : 'Shares'} description="A role's share is the largest fraction of any resource that it uses.">
        <PeriodPicker value={from} onChange={setFrom} />
      </PageHeader>
      <Loaded result={history}>{(data) => <Plot history={data} />}</Loaded>
      <Loaded result={current}>{(data) => <Current shares={data} />}</Loaded>
    </>
  );
}

/** The requests, errors and latency of a workload's routes, by release. */
import { ClientTable, Empty, Loaded, Notice, type Tab } from '../components';
import { withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatDuration, formatNumber, formatPercentCell, formatTime } from '../format';
import type { WorkloadDetail } from '../schema';
import { Chart, type Line } from '../usage/chart';

const PATH = '/moorage/v1/traffic';
const TONES = ['series-1', 'series-2', 'series-3', 'series-4', 'series-5', 'series-6'] as const;

interface Release {
  release?: string;
  current?: boolean;
  requests: number;
  errors: number;
  latencyMillis?: Record<'p50' | 'p95' | 'p99', number>;
  series: { requests: number[]; errors: number[]; p95: (number | null)[] };
}

interface Traffic {
  seconds: number;
  stepSeconds: number;
  times: number[];
  /** A workload has no releases if no proxy counts its requests. */
  items: { kind: string; id: string; uncounted: string[]; releases?: Release[] }[];
}

type Row = Release & { key: string; label: string };

const formatMillis = (millis: number) => (millis < 1000 ? `${formatNumber(millis)} ms` : `${formatNumber(millis / 1000)} s`);

function rowsOf({ items }: Traffic): Row[] {
  return items.flatMap(({ kind, id, releases = [] }) =>
    releases.map((row) => {
      const unnamed = releases.some((other) => other.release) ? 'No instance' : 'All requests';
      const name = row.release ? formatTime(row.release) + (row.current ? ' (current)' : '') : unnamed;
      return { ...row, key: `${kind}:${id} ${row.release}`, label: items.length > 1 ? `${id}: ${name}` : name };
    }),
  );
}

function Charts({ traffic: { times, stepSeconds }, rows }: { traffic: Traffic; rows: Row[] }) {
  // The table lists all releases; the charts have a colour for only the busiest.
  const busiest = [...rows].sort((a, b) => b.requests - a.requests).slice(0, TONES.length);
  const lines = (values: (series: Release['series']) => Line['values']): Line[] =>
    rows.filter((row) => busiest.includes(row)).map(({ label, series }, index) => ({ label, tone: TONES[index] ?? 'series-1', values: values(series) }));
  const errorShares = ({ requests, errors }: Release['series']) => requests.map((count, index) => (count === 0 ? null : (errors[index] ?? 0) / count));
  return (
    <div class="charts">
      <Chart title="Requests/s" times={times} format={formatNumber} lines={lines(({ requests }) => requests.map((count) => count / stepSeconds))} />
      <Chart title="Errors" times={times} format={formatPercentCell} lines={lines(errorShares)} />
      <Chart title="Latency (p95)" times={times} format={formatMillis} lines={lines(({ p95 }) => p95)} />
    </div>
  );
}

function Figures({ traffic }: { traffic: Traffic }) {
  const rows = rowsOf(traffic);
  const period = formatDuration(traffic.seconds);
  const latency = (['p50', 'p95', 'p99'] as const).map((name) => ({
    id: name,
    title: name,
    value: (row: Row) => row.latencyMillis?.[name] ?? 0,
    cell: (row: Row) => (row.latencyMillis ? formatMillis(row.latencyMillis[name]) : ''),
  }));
  return (
    <>
      {[...new Set(traffic.items.flatMap((item) => item.uncounted))].map((sentence) => (
        <Notice key={sentence} tone="neutral">{sentence}</Notice>
      ))}
      {rows.length === 0 && traffic.items.some((item) => item.releases) && <Empty>{`No requests in the last ${period}.`}</Empty>}
      {rows.length > 0 && traffic.times.length > 0 && <Charts traffic={traffic} rows={rows} />}
      {rows.length > 0 && (
        <ClientTable
          title="Releases"
          prefix="traffic."
          rows={rows}
          rowKey={(row) => row.key}
          columns={[
            { id: 'release', title: 'Release', value: (row) => row.label },
            { id: 'requests', title: `Requests in ${period}`, value: (row) => row.requests, cell: (row) => formatNumber(row.requests) },
            { id: 'errors', title: 'Errors', value: (row) => row.errors, cell: (row) => `${formatNumber(row.errors)} (${formatPercentCell(row.errors / row.requests)})` },
            ...latency,
          ]}
        />
      )}
    </>
  );
}

function TrafficView({ workload }: { workload: string }) {
  const result = useData<Traffic>(withQuery(PATH, { workload, seconds: '900', series: 'true' }), { intervalMillis: 5_000 });
  return <Loaded result={result}>{(traffic) => <Figures traffic={traffic} />}</Loaded>;
}

/** Returns the tab if a proxy serves the workload, or a service that it owns. */
export function useTrafficTabs({ kind, id, page, children, endpoints }: WorkloadDetail): Tab[] {
  const workload = `${kind}:${id}`;
  const mayBeRouted = page?.addresses || children || endpoints.length > 0;
  const { data } = useData<Pick<Traffic, 'items'>>(mayBeRouted ? withQuery(PATH, { workload, seconds: '900' }) : undefined, { intervalMillis: 10_000 });
  return data?.items.length ? [{ id: 'traffic', title: 'Traffic', render: () => <TrafficView workload={workload} /> }] : [];
}

/** Allocated and used resources over time. */
import { Empty, Loaded, Section } from '../components';
import { type Query, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import { formatDuration, formatPercent, formatResource } from '../format';
import type { UsageLines, UsageSeries } from '../schema';
import { useQuery } from '../shell/router';
import { Chart } from './chart';

const TITLES = { cpus: 'CPUs', mem: 'Memory', gpus: 'GPUs', disk: 'Disk' };
const LABELS = { allocated: 'Allocated', used: 'Used', revocable: 'Revocable', reclaimed: 'Reclaimed', capacity: 'Capacity' };
const PERIODS = { '15m': '15 min', '1h': '1 h', '24h': '24 h', '7d': '7 d', '30d': '30 d' };

export function PeriodPicker({ value, onChange }: { value: string; onChange: (age: string) => void }) {
  return (
    <div class="segmented" role="group" aria-label="Period">
      {Object.entries(PERIODS).map(([age, label]) => (
        <button key={age} type="button" aria-pressed={age === value} onClick={() => onChange(age)}>
          {label}
        </button>
      ))}
    </div>
  );
}

export function ResourceChart({ name, times, values }: { name: keyof typeof TITLES; times: number[]; values: UsageLines }) {
  const lines = (['allocated', 'used', 'reclaimed', 'revocable', 'capacity'] as const).flatMap((tone) => (values[tone] ? { tone, label: LABELS[tone], values: values[tone] } : []));
  return <Chart title={TITLES[name]} times={times} lines={lines} format={(value) => formatResource(name, value)} binary={name === 'mem' || name === 'disk'} />;
}

function Charts({ series }: { series: UsageSeries }) {
  if (series.times.length === 0) return <Empty>No usage is recorded for this period. Usage is recorded every 10 seconds.</Empty>;
  const names = (['cpus', 'mem', 'gpus', 'disk'] as const).filter((name) => series[name].used || series[name].revocable || series[name].allocated.some(Boolean));
  return (
    <>
      <div class="charts">
        {names.map((name) => (
          <ResourceChart key={name} name={name} times={series.times} values={series[name]} />
        ))}
      </div>
      <small class="muted">
        Means over {formatDuration(series.stepSeconds)}.{series.coverage < 0.99 && ` Use was measured for ${formatPercent(series.coverage)} of the tasks' run time.`}
      </small>
    </>
  );
}

export function SeriesCharts({ query }: { query: Query }) {
  const result = useData<UsageSeries>(withQuery('/moorage/v1/usage/series', query), { intervalMillis: 10_000, keepPrevious: true });
  if (result.error?.status === 403) return <Empty>{result.error.message}</Empty>;
  return <Loaded result={result}>{(series) => <Charts series={series} />}</Loaded>;
}

/** The plots of a role, an agent or a workload, or without any of them those of the cluster. */
export function UsagePlots(scope: { role?: string; agent?: string; kind?: string; workload?: string; owner?: string }) {
  const [from, setFrom] = useQuery('period', '1h');
  return (
    <Section title="Resource usage" actions={<PeriodPicker value={from} onChange={setFrom} />}>
      <SeriesCharts query={{ ...scope, from }} />
    </Section>
  );
}

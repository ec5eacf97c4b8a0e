import { useEffect, useState } from 'preact/hooks';
import { Empty, Loaded } from '../components';
import { withQuery } from '../data/http';
import { useData } from '../data/use-data';
import type { CurrentUsagePage, CurrentUsageRow } from '../schema';
import { ResourceChart } from './plots';

const SAMPLES_MAX = 720;

/** Plots a task's use while it is on screen; the master keeps no history of single tasks. */
export function TaskUsage({ frameworkId, taskId }: { frameworkId: string; taskId: string }) {
  const result = useData<CurrentUsagePage>(withQuery('/moorage/v1/usage/top', { task: taskId }), { intervalMillis: 5_000 });
  const [collected, setCollected] = useState<(CurrentUsageRow & { time: number })[]>([]);
  const own = (row: CurrentUsageRow) => row.frameworkId === frameworkId && row.taskId === taskId;
  const samples = collected.filter(own);
  useEffect(() => {
    const row = result.data?.items.find(own);
    if (result.data && row) setCollected([...samples, { ...row, time: Date.parse(result.data.at) / 1000 }].slice(-SAMPLES_MAX));
  }, [result.data]);

  if (samples.length === 0) return <Loaded result={result}>{() => <Empty>Only running tasks are measured.</Empty>}</Loaded>;
  return (
    <div class="charts">
      {(['cpus', 'mem'] as const).map((name) => (
        <ResourceChart
          key={name}
          name={name}
          times={samples.map((sample) => sample.time)}
          values={{ allocated: samples.map((sample) => sample.allocated[name]), used: samples.map((sample) => sample.used?.[name] ?? null) }}
        />
      ))}
    </div>
  );
}

import { Card, Facts } from '../components';
import { formatAmount, formatDuration, formatNumber } from '../format';

/** The part of `/v2/autoscale/ID` for a service that follows its requests. */
export interface RequestState {
  requests: { total: number; errors: number; rejected: number; running: number; waiting: number; latencyMillis?: Record<string, number> };
  coldStarts: number;
  lastColdStartMillis?: number;
  asleepSeconds: number;
  savedHours: Record<string, number>;
}

const UNITS: Record<string, string> = { cpus: 'CPU', gpus: 'GPU', mem: 'GiB' };

const time = (millis: number) => (millis < 1000 ? `${formatAmount(millis)} ms` : `${formatAmount(millis / 1000)} s`);

export function Requests({ requests, coldStarts, lastColdStartMillis, asleepSeconds, savedHours }: RequestState) {
  const latency = Object.entries(requests.latencyMillis ?? {}).map(([name, millis]) => `${name} ${time(millis)}`);
  const saved = Object.entries(savedHours).map(([name, hours]) => `${formatAmount(hours)} ${UNITS[name] ?? name}-hours`);
  return (
    <Card title="Requests">
      <Facts
        items={[
          ['Running', formatNumber(requests.running)],
          ['Waiting', formatNumber(requests.waiting)],
          ['Total', formatNumber(requests.total)],
          ['Errors', `${formatNumber(requests.errors)}, of which ${formatNumber(requests.rejected)} for lack of an instance`],
          ['Latency, last 5 minutes', latency.join(', ') || undefined],
          ['Cold starts', lastColdStartMillis === undefined ? '0' : `${formatNumber(coldStarts)}; the last took ${time(lastColdStartMillis)}`],
          ['Saved', asleepSeconds > 0 ? `${saved.join(', ')} in ${formatDuration(asleepSeconds)} of sleep` : undefined],
        ]}
      />
    </Card>
  );
}

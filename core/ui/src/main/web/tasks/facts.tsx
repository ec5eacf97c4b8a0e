/** The parts of a task's definition, as facts. */
import { formatResource, humanize } from '../format';

export interface Requested {
  cpus?: number;
  mem?: number;
  disk?: number;
  gpus?: number;
  resources?: Record<string, number>;
  revocable?: boolean;
}

export function describeResources({ cpus, mem, disk, gpus, resources, revocable }: Requested): string {
  return Object.entries({ cpus, mem, disk, gpus, ...resources })
    .flatMap(([name, value]) => (value ? `${formatResource(name, value)} ${name === 'mem' ? 'memory' : name}` : []))
    .concat(revocable ? 'revocable' : [])
    .join(', ');
}

export const code = (text: string | undefined) => text && <code>{text}</code>;

/** One NAME=VALUE per line, or nothing if there are none. */
export function pairs(values: Record<string, unknown> = {}) {
  const lines = Object.entries(values).map(([name, value]) => (
    <p>{code(`${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`)}</p>
  ));
  return lines.length > 0 && lines;
}

/** Mesos has no reason for the move or recovery of a volume or for a shutdown, so agents report that of a drain. The message tells them apart. */
export const describeReason = (reason = ''): string => (reason.endsWith('AGENT_DRAINING') ? 'stopped for a drain, a volume or a shutdown' : humanize(reason));

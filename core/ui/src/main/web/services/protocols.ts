/** Whether a port speaks HTTP, by the signs that `moor run` also uses: its name, a check or a proxy label. */
import type { AppOrPod } from './definition';

export function schemeOf(definition: AppOrPod, index: number): string | undefined {
  const { containers, container, portDefinitions, healthChecks = [], readinessChecks = [], labels = {} } = definition;
  const name = (containers?.flatMap(({ endpoints = [] }) => endpoints) ?? container?.portMappings ?? portDefinitions)?.[index]?.name;
  const signs = [
    ...healthChecks.filter(({ portIndex = 0, port }) => portIndex === index && !port).map(({ protocol }) => protocol),
    ...readinessChecks.filter(({ portName }) => portName === name).map(({ protocol }) => protocol),
    ...(containers ?? []).map(({ healthCheck }) => name && healthCheck?.http?.endpoint === name && (healthCheck.http.scheme ?? 'http')),
    name,
    labels[`HAPROXY_${index}_MODE`] ?? (labels[`HAPROXY_${index}_VHOST`] && 'http'),
  ];
  return signs.map((sign) => (sign || '').toLowerCase().replace('mesos_', '')).find((sign) => sign === 'http' || sign === 'https');
}

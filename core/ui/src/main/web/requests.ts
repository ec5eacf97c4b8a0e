/** The resources that a definition requests for each task. */
import { print } from './amounts';
import type { Requested } from './api';

/** GPUs and custom resources, each after a comma. */
export function otherResources(definition: Requested): string {
  return Object.entries({ gpus: definition.gpus ?? 0, ...definition.resources })
    .filter(([, amount]) => amount > 0)
    .map(([name, amount]) => `, ${amount} ${name}`)
    .join('');
}

export function allResources(definition: Requested): string {
  const { cpus, mem, disk } = definition;
  return `${print('cpus', cpus)} cpus, ${print('mem', mem)} memory, ${print('disk', disk)} disk${otherResources(definition)}`;
}

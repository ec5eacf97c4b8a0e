/** The summary of a complete definition in the format `moorage: 1`. */
import type { Fact } from '../components';
import { shortImage } from '../format';
import type { Definition } from './definitions';
import { isObject } from './json';

const inner = (value: unknown, field: string): unknown => (isObject(value) ? value[field] : undefined);

/** A value as YAML writes it on one line, without the settings that are off. */
function inline(value: unknown): string {
  if (Array.isArray(value)) return value.map(inline).join(', ');
  if (!isObject(value)) return String(value ?? '');
  return Object.entries(value)
    .flatMap(([key, one]) => (one === false ? [] : `${key}: ${isObject(one) || Array.isArray(one) ? `(${inline(one)})` : one}`))
    .join(', ');
}

function code(value: unknown) {
  const text = Array.isArray(value) ? value.join(' ') : inline(value);
  return text && <code>{text}</code>;
}

function lines(values: unknown) {
  const all = isObject(values) ? Object.entries(values).map(([name, value]) => `${name}=${inline(value)}`) : [values ?? []].flat();
  return all.length > 0 && all.map((line) => <p>{code(line)}</p>);
}

const resources = ({ cpus, mem, gpus, resources: custom, revocable }: Definition): string =>
  Object.entries({ cpus, memory: mem, gpus, ...(custom as object) })
    .flatMap(([name, amount]) => (amount ? `${amount} ${name}` : []))
    .concat(revocable ? 'revocable' : [])
    .join(', ');

const parts = (noun: string, byName: unknown): Fact[] =>
  Object.entries(isObject(byName) ? (byName as Record<string, Definition>) : {}).map(([name, part]) => [
    `${noun} ${name}`,
    <>
      {shortImage(inline(inner(part.image, 'name')))} {code(part.command)}
      <small>{[part.kind, resources(part)].filter(Boolean).join(', ')}</small>
    </>,
  ]);

export const workFacts = (definition: Definition): Fact[] => [
  ['Schedule', !!inner(definition.schedule, 'at') && [code(inner(definition.schedule, 'at')), ` in ${inner(definition.schedule, 'timeZone') ?? 'UTC'}`]],
  ['Runs after', inline(definition.after ?? inner(definition.schedule, 'after'))],
  ['Command', code(definition.command)],
  ['Image', code(shortImage(inline(inner(definition.image, 'name'))))],
  ['Per task', resources(definition)],
  ...parts('Container', definition.containers),
  ...parts('Step', definition.steps),
];

export const definitionFacts = (definition: Definition): Fact[] => [
  ...workFacts(definition),
  ['Port', inline(definition.port)],
  ['Routes', lines([definition.routes ?? []].flat().map((route) => inner(route, 'match')))],
  ['Health check', inline(definition.health)],
  ['Missed runs', inline(inner(definition.schedule, 'missedRuns'))],
  ['Overlapping runs', inline(inner(definition.schedule, 'overlap'))],
  ['Concurrency', inline(definition.concurrency)],
  ['Time limit', inline(definition.timeout)],
  ['Retries', inline(inner(definition.retries, 'count'))],
  ['Environment', lines(definition.env)],
  ['Secrets', lines(definition.secrets)],
  ['Labels', lines(definition.labels)],
  ['Folder', code(definition.source)],
];

/** Read-only views of definitions. */
import { Card, type Fact, Facts, Loaded, MayChange, lazy } from '../components';
import { formatResource, shortBundleId } from '../format';
import { href } from '../shell/router';
import { KINDS } from './definitions';
import { isNative } from './native';
import { nativeFacts } from './native-facts';
import { useStored } from './use-stored';

export const CodeView = lazy(() => import('./code').then((module) => module.CodeView));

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

/** A `workdir` is stored as a file to fetch: by the workload itself, or by its containers or steps. A stored image is a bundle too. */
function bundleFact(definition: unknown): Fact {
  const uses = JSON.stringify(definition).matchAll(/"(?:workdir":"|uri":"bundle:|stored:)(sha256:[0-9a-f]{64})"/g);
  const lines = [...new Set([...uses].map(([, id]) => id))].map((id) => (
    <p>
      <a href={href(['volumes'])} title={id}>
        {code(shortBundleId(id!))}
      </a>
    </p>
  ));
  return ['Bundle', lines.length > 0 && lines];
}

type Python = { requirements?: string; extras?: string | string[]; version?: string; lock?: string };

/** The Python environments of the workload, or of its parts. */
function pythonFact(definition: unknown): Fact {
  const whole = definition as Record<string, object | undefined>;
  const parts = ['containers', 'steps', 'components'].flatMap((name) => Object.values(whole[name] ?? {}));
  const texts = [whole, ...parts]
    .map((task) => (task as { python?: Python } | null)?.python)
    .filter((python) => typeof python === 'object' && python !== null)
    .map(({ requirements, extras = [], version, lock }) =>
      [requirements ?? 'no packages', ...[extras].flat().map((extra) => `extra ${extra}`), version && `Python ${version}`, lock && `lock ${shortBundleId(lock)}`]
        .filter(Boolean)
        .join(', '),
    );
  return ['Python', texts.length > 0 && [...new Set(texts)].map((text) => <p>{text}</p>)];
}

interface ViewProps<D> {
  kind: keyof typeof KINDS;
  id: string;
  facts: (definition: D) => Fact[];
  /** A workflow's step has no definition of its own in the format. */
  step?: boolean;
}

/** Reads the definition once. Give it a key that changes with the definition. */
export function DefinitionView<D>({ kind, id, facts, step }: ViewProps<D>) {
  const result = useStored(step ? { ...KINDS[kind], route: undefined } : KINDS[kind], id, { intervalMillis: Infinity });
  const clone = (
    <MayChange kind={KINDS[kind].format}>
      <a class="button small" href={href(['create'], { kind, from: id })}>
        Clone
      </a>
    </MayChange>
  );
  return (
    <Loaded result={result}>
      {({ definition, described }) => (
        <div class="columns definition" data-testid="definition">
          <Card title="Summary" actions={clone}>
            <Facts items={[...(described && isNative(definition) ? nativeFacts(described.complete) : facts(definition as D)), pythonFact(definition), bundleFact(definition)]} />
          </Card>
          <CodeView label="Current definition" value={definition} />
        </div>
      )}
    </Loaded>
  );
}

/** Read-only views of definitions. */
import { Card, type Fact, Facts, Loaded, MayChange, lazy } from '../components';
import { shortBundleId } from '../format';
import { href } from '../shell/router';
import { definitionFacts } from './facts';
import { ConfigFiles } from './files';
import { useStored } from './use-stored';

export const CodeView = lazy(() => import('./code').then((module) => module.CodeView));

/** A `workdir` is stored as a file to fetch: by the workload itself, or by its containers or steps. A stored image is a bundle too. */
function bundleFact(definition: unknown): Fact {
  const uses = JSON.stringify(definition).matchAll(/"(?:workdir":"|uri":"bundle:|stored:)(sha256:[0-9a-f]{64})"/g);
  const lines = [...new Set([...uses].map(([, id]) => id))].map((id) => (
    <p>
      <a href={href(['volumes'])} title={id}>
        <code>{shortBundleId(id!)}</code>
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

/** The summary is the same for every syntax, and the text is as it was written. */
export function DefinitionView({ kind, id, facts = [] }: { kind: string; id: string; facts?: Fact[] }) {
  const result = useStored(kind, id, { intervalMillis: 10_000 });
  const clone = (
    <MayChange kind={kind}>
      <a class="button small" href={href(['create'], { kind, from: id })}>
        Clone
      </a>
    </MayChange>
  );
  return (
    <Loaded result={result}>
      {({ definition, described }) => (
        <>
          <div class="columns definition" data-testid="definition">
            <Card title="Summary" actions={described && clone}>
              <Facts items={[...definitionFacts(described?.complete ?? {}), ...facts, pythonFact(definition), bundleFact(definition)]} />
            </Card>
            <CodeView label="Current definition" value={definition} />
          </div>
          <ConfigFiles definition={described?.complete ?? {}} />
        </>
      )}
    </Loaded>
  );
}

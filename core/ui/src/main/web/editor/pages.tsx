/** The pages that create, clone and edit workloads. */
import type { ComponentProps } from 'preact';
import { useRef } from 'preact/hooks';
import { Loaded, Loading, Notice, PageHeader, lazy } from '../components';
import { useIdentity, useRights } from '../data/rights';
import type { Result } from '../data/use-data';
import { href, useQuery } from '../shell/router';
import { useCatalog } from '../workloads/catalog';
import { type Definition, type DefinitionKind, KINDS, type Stored } from './definitions';
import { isObject } from './json';
import { isNative } from './native';
import { useStored } from './use-stored';

const LazyForm = lazy(() => import('./form').then((module) => module.DefinitionForm));

function DefinitionForm(props: ComponentProps<typeof LazyForm>) {
  const { loading } = useIdentity();
  if (useRights().changesKind(props.kind.format)) return <LazyForm {...props} />;
  return loading ? <Loading /> : <Notice tone="info">You may not create or change workloads of this kind.</Notice>;
}

const CORRECTION = 'You can add steps, and change or remove those that have failed or not started. The other steps keep their results.';

/** Keeps the first successful response, so that a later error cannot close the editor. */
function useOriginal(kind: DefinitionKind, id: string): Result<Stored> {
  const kept = useRef<Result<Stored>>(null);
  const result = useStored(kind, kept.current ? undefined : id);
  if (result.data) kept.current = result;
  return kept.current ?? result;
}

function Conversion({ base: { definition, described } }: { base: Stored }) {
  if (!described?.converted || !isNative(definition)) return null;
  return (
    <Notice tone={described.lost.length > 0 ? 'warn' : 'info'}>
      This workload is defined in the older syntax. Applying this definition converts it.
      {described.lost.map((setting) => (
        <p key={setting}>It would lose {setting}</p>
      ))}
    </Notice>
  );
}

export function EditPage({ kind, id }: { kind: DefinitionKind; id: string }) {
  const back = href([...kind.page, id]);
  return (
    <>
      <PageHeader title={`Edit ${id}`} parent={[id, back]} description={kind === KINDS.workflow && CORRECTION} />
      <Loaded result={useOriginal(kind, id)}>
        {(base) => (
          <>
            <Conversion base={base} />
            <DefinitionForm kind={kind} draftKey={back} initial={base.definition} base={base} back={back} />
          </>
        )}
      </Loaded>
    </>
  );
}

const SERVICE_PORTS = new Map(Object.entries({ portDefinitions: 'port', portMappings: 'servicePort' }));

/** Two services cannot share a service port; 0 requests a new one. */
function withFreePorts(definition: Definition): Definition {
  const entries = Object.entries(definition).map(([field, value]) => {
    const port = SERVICE_PORTS.get(field);
    if (port && Array.isArray(value)) return [field, value.map((entry: object) => ({ ...entry, [port]: 0 }))];
    return [field, isObject(value) ? withFreePorts(value) : value];
  });
  return Object.fromEntries(entries);
}

function ClonePage({ kind, id }: { kind: DefinitionKind; id: string }) {
  const back = href([...kind.page, id]);
  const copy = ({ definition }: Stored) => {
    // The folder that owns the original would remove a copy with the same `source`.
    const { source: _source, ...unowned } = definition;
    return isNative(definition) ? { ...unowned, id: `${definition.id}-copy` } : withFreePorts({ ...definition, [kind.idField]: `${id}-copy` });
  };
  return (
    <>
      <PageHeader title={`Clone ${id}`} parent={[id, back]} />
      <Loaded result={useOriginal(kind, id)}>
        {(original) => <DefinitionForm kind={kind} draftKey={`copy of ${back}`} initial={copy(original)} back={back} />}
      </Loaded>
    </>
  );
}

export function CreatePage() {
  const [name, setName] = useQuery('kind', 'service');
  const [source] = useQuery('from');
  const kind = new Map(Object.entries(KINDS)).get(name) ?? KINDS.service;
  const { changesKind } = useRights();
  const installed = useCatalog().data?.kinds.map((one) => one.name) ?? [];
  const offered = Object.entries(KINDS).filter(([, { format }]) => changesKind(format) && (installed.includes(format) || !['pool', 'engine'].includes(format)));
  if (source) return <ClonePage key={name + source} kind={kind} id={source} />;
  return (
    <>
      <PageHeader title={`Create ${kind === KINDS.engine ? 'an' : 'a'} ${kind.title.toLowerCase()}`} parent={kind.list}>
        <div class="segmented" role="group" aria-label="Kind">
          {offered.map(([option, { title }]) => (
            <button type="button" aria-pressed={title === kind.title} onClick={() => setName(option)}>
              {title}
            </button>
          ))}
        </div>
      </PageHeader>
      <DefinitionForm key={name} kind={kind} draftKey={name} initial={kind.template} back={kind.list[1]} />
    </>
  );
}

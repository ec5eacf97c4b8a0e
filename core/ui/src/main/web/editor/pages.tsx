/** The pages that create, clone and edit workloads. */
import { useRef } from 'preact/hooks';
import { Loaded, PageHeader, lazy } from '../components';
import { type Result, useData } from '../data/use-data';
import { href, useQuery } from '../shell/router';
import { type DefinitionKind, KINDS, type Stored } from './definitions';
import { pretty } from './json';

const DefinitionForm = lazy(() => import('./form').then((module) => module.DefinitionForm));

/** Keeps the first successful response, so that a later error cannot close the editor. */
function useOriginal(kind: DefinitionKind, id: string): Result<Stored> {
  const kept = useRef<Result<Stored>>(null);
  const result = useData<Stored>(kept.current ? undefined : kind.readPath(id));
  if (result.data) kept.current = result;
  return kept.current ?? result;
}

export function EditPage({ kind, id }: { kind: DefinitionKind; id: string }) {
  const back = href([kind.page, id]);
  return (
    <>
      <PageHeader title={`Edit ${id}`} parent={[id, back]} />
      <Loaded result={useOriginal(kind, id)}>
        {(base) => (
          <DefinitionForm kind={kind} draftKey={kind.readPath(id)} initial={{ base, text: pretty(base.definition) }} back={back} />
        )}
      </Loaded>
    </>
  );
}

function ClonePage({ kind, id }: { kind: DefinitionKind; id: string }) {
  const back = href([kind.page, id]);
  // Two services cannot share a service port; 0 requests a new one.
  const freePorts = (field: string, value: unknown) => {
    const port = field === 'portDefinitions' ? 'port' : field === 'portMappings' && 'servicePort';
    return port && Array.isArray(value) ? value.map((entry: object) => ({ ...entry, [port]: 0 })) : value;
  };
  const copy = ({ definition }: Stored) => JSON.stringify({ ...definition, [kind.idField]: `${id}-copy` }, freePorts, 2);
  return (
    <>
      <PageHeader title={`Clone ${id}`} parent={[id, back]} />
      <Loaded result={useOriginal(kind, id)}>
        {(original) => <DefinitionForm kind={kind} draftKey={`copy of ${back}`} initial={{ text: copy(original) }} back={back} />}
      </Loaded>
    </>
  );
}

export function CreatePage() {
  const [name, setName] = useQuery('kind', 'service');
  const [source] = useQuery('from');
  const kind = new Map(Object.entries(KINDS)).get(name) ?? KINDS.service;
  if (source) return <ClonePage key={name + source} kind={kind} id={source} />;
  return (
    <>
      <PageHeader title={`Create a ${kind.title.toLowerCase()}`} parent={kind.list}>
        <div class="segmented" role="group" aria-label="Kind">
          {Object.entries(KINDS).map(([option, { title }]) => (
            <button type="button" aria-pressed={title === kind.title} onClick={() => setName(option)}>
              {title}
            </button>
          ))}
        </div>
      </PageHeader>
      <DefinitionForm key={name} kind={kind} draftKey={name} initial={{ text: pretty(kind.template) }} back={kind.list[1]} />
    </>
  );
}

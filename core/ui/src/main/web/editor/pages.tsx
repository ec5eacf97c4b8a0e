/** The pages that create, clone and edit workloads. */
import type { ComponentProps } from 'preact';
import { useRef } from 'preact/hooks';
import { Loaded, Loading, Notice, PageHeader, lazy } from '../components';
import { useIdentity, useRights } from '../data/rights';
import type { Result } from '../data/use-data';
import { withArticle } from '../format';
import { workloadHref } from '../shell/links';
import { href, useQuery } from '../shell/router';
import { useKind, useKinds } from '../workloads/kinds';
import { type Stored, syntaxOf } from './definitions';
import { FORMAT } from './format';
import { useStored } from './use-stored';

const LazyForm = lazy(() => import('./form').then((module) => module.DefinitionForm));

const DENIED = <Notice tone="info">You may not create or change workloads of this kind.</Notice>;

/** Waits for the declarations of all kinds, because they decide which one reads a definition. */
function useAllKinds() {
  const { kinds, lists, loading } = useKinds();
  const loaded = useRef(false);
  loaded.current ||= !loading;
  return { kinds, lists, loading: !loaded.current };
}

function DefinitionForm(props: ComponentProps<typeof LazyForm>) {
  const identity = useIdentity();
  const { loading } = useAllKinds();
  if (useRights().changesKind(props.kind)) return loading ? <Loading /> : <LazyForm {...props} />;
  return identity.loading ? <Loading /> : DENIED;
}

/** Keeps the first successful response, so that a later error cannot close the editor. */
function useOriginal(kind: string, id: string): Result<Stored> {
  const kept = useRef<Result<Stored>>(null);
  const result = useStored(kind, kept.current ? undefined : id);
  if (result.data) kept.current = result;
  return kept.current ?? result;
}

function Conversion({ kind, base: { definition, described } }: { kind: string; base: Stored }) {
  if (!described?.converted || syntaxOf(kind, definition) !== FORMAT) return null;
  return (
    <Notice tone={described.lost.length > 0 ? 'warn' : 'info'}>
      This workload is defined in the older syntax. Applying this definition converts it.
      {described.lost.map((setting) => (
        <p key={setting}>It would lose {setting}</p>
      ))}
    </Notice>
  );
}

export function EditPage({ kind, id }: { kind: string; id: string }) {
  const back = workloadHref(kind, id);
  return (
    <>
      <PageHeader title={`Edit ${id}`} parent={[id, back]} description={useKind(kind)?.editAdvice} />
      <Loaded result={useOriginal(kind, id)}>
        {(base) => (
          <>
            <Conversion kind={kind} base={base} />
            <DefinitionForm kind={kind} draftKey={`${kind} ${id}`} initial={base.definition} base={base} back={back} />
          </>
        )}
      </Loaded>
    </>
  );
}

function ClonePage({ kind, id }: { kind: string; id: string }) {
  const back = workloadHref(kind, id);
  return (
    <>
      <PageHeader title={`Clone ${id}`} parent={[id, back]} />
      <Loaded result={useOriginal(kind, id)}>
        {({ definition }) => <DefinitionForm kind={kind} draftKey={`copy of ${kind} ${id}`} initial={syntaxOf(kind, definition).copy(definition)} back={back} />}
      </Loaded>
    </>
  );
}

export function CreatePage() {
  const [name, setName] = useQuery('kind');
  const [source] = useQuery('from');
  const { changesKind } = useRights();
  const { kinds, lists, loading } = useAllKinds();
  if (source) return <ClonePage key={name + source} kind={name} id={source} />;
  const examples = kinds.flatMap(({ kind, examples: own = [] }) => own.map((example) => ({ ...example, kind })));
  const example = examples.find((one) => one.name === name) ?? examples[0];
  if (loading || !example) return loading ? <Loading /> : DENIED;
  const list = lists.find((one) => one.kinds.includes(example.kind));
  const back = href(list?.route ?? ['workloads']);
  return (
    <>
      <PageHeader title={`Create ${withArticle(example.title.toLowerCase())}`} parent={list && [list.title, back]}>
        <div class="segmented" role="group" aria-label="Kind">
          {examples
            .filter(({ kind }) => changesKind(kind))
            .map((option) => (
              <button type="button" aria-pressed={option === example} onClick={() => setName(option.name)}>
                {option.title}
              </button>
            ))}
        </div>
      </PageHeader>
      <DefinitionForm key={example.name} kind={example.kind} draftKey={example.name} initial={example.text} back={back} />
    </>
  );
}

/** What the plugins declare about their kinds. The console knows no kind by name. */
import { useLayoutEffect } from 'preact/hooks';
import { apiPath, withQuery } from '../data/http';
import { Store, useStore } from '../data/store';
import { useData } from '../data/use-data';
import type { KindPage, WorkloadCatalog } from '../schema';
import { OWN_AREAS } from '../shell/router';

export interface Kind extends KindPage {
  title: string;
  noun: string;
  purpose: NonNullable<KindPage['purpose']>;
  plugin: string;
  frameworkId: string;
  /** The route of its list, to which a workload's page adds the ID. */
  route: string[];
}

/** One entry of the navigation. It has the declaration of its first kind. */
export interface KindList extends Kind {
  kinds: string[];
}

type Entry = WorkloadCatalog['kinds'][number];

const PURPOSES: Kind['purpose'][] = ['COMPOSITE', 'SERVING', 'SCHEDULED', 'FINITE', 'OTHER', 'INFRASTRUCTURE'];

/** A kind stays here while its plugin restarts, so that its addresses keep working. */
const declared = new Store(new Map<string, Kind>());

/** The workload kinds and pages that plugins provide. */
export const useCatalog = () => useData<WorkloadCatalog>(apiPath('workloads'), { intervalMillis: 5_000 });

export const useKindPage = (kind: string, intervalMillis: number) => useData<KindPage>(withQuery(apiPath('workloads', kind), { view: 'page' }), { intervalMillis });

function complete({ name, plugin, frameworkId }: Entry, page: Partial<KindPage> = {}): Kind {
  const { address } = page;
  const taken = [...declared.get().values()].some((other) => other.kind !== name && other.route.join() === address);
  const route = address && !taken && !OWN_AREAS.includes(address) ? [address] : ['workloads', name];
  return { title: name.charAt(0).toUpperCase() + name.slice(1), noun: 'workload', purpose: 'OTHER', formats: [], ...page, kind: name, plugin, frameworkId, route };
}

function Declaration({ entry }: { entry: Entry }) {
  const { data, error } = useKindPage(entry.name, Infinity);
  useLayoutEffect(() => {
    // A plugin that does not use the library's routes declares nothing.
    if (data || (error && !declared.get().has(entry.name))) declared.set(new Map(declared.get()).set(entry.name, complete(entry, data)));
  }, [data, error, entry.frameworkId]);
  return null;
}

/** Loads the declaration of each kind for the signed-in user. */
export function KindLoader() {
  useLayoutEffect(() => () => declared.set(new Map()), []);
  return <>{useCatalog().data?.kinds.map((entry) => <Declaration key={entry.name} entry={entry} />)}</>;
}

/** For code outside components. The shell renders again when a declaration arrives. */
export const findKind = (name = ''): Kind | undefined => declared.get().get(name);

export const knownKinds = (): Kind[] => [...declared.get().values()];

export const useKind = (name = ''): Kind | undefined => useStore(declared).get(name);

/** The kinds that the user may see, in the order of the navigation. */
export function useKinds(): { kinds: Kind[]; lists: KindList[]; loading: boolean } {
  const catalog = useCatalog().data;
  const known = useStore(declared);
  const kinds = (catalog?.kinds ?? [])
    .flatMap(({ name }) => known.get(name) ?? [])
    .sort((a, b) => PURPOSES.indexOf(a.purpose) - PURPOSES.indexOf(b.purpose) || a.title.localeCompare(b.title));
  const lists = kinds
    .filter((kind) => kinds.find(({ title }) => title === kind.title) === kind)
    .map((first) => ({ ...first, kinds: kinds.filter(({ title }) => title === first.title).map(({ kind }) => kind) }));
  return { kinds, lists, loading: !catalog || catalog.loading || kinds.length < catalog.kinds.length };
}

/** The list that shows a kind. */
export function useList(name: string): KindList | undefined {
  const own = useKind(name);
  return useKinds().lists.find(({ kinds }) => kinds.includes(name)) ?? (own && { ...own, kinds: [name] });
}

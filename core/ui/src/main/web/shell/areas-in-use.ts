import { STORED_PATH } from '../batches/api';
import { apiPath, listPath, withQuery } from '../data/http';
import { useIdentity, useRights } from '../data/rights';
import { useSummary } from '../data/summary';
import { useData } from '../data/use-data';
import type { FrameworkPage, NamedVolumePage, SecretList, StoredBatch, VolumePage } from '../schema';

const ALWAYS = ['cluster', 'problems', 'usage', 'manual', 'tasks'];
const LIST_OF_KIND = new Map(Object.entries({ service: 'services', pod: 'services', cron: 'jobs', batch: 'batches', engine: 'engines', pool: 'pools' }));
/** More than a cluster has scheduler plugins, so that the response includes a framework of the tenant's own. */
const FRAMEWORKS_MAX = 20;

/** Whether a tenant has anything in an area of the console. For other users, every area counts as in use. */
export function useAreasInUse(): (area: string) => boolean {
  const tenant = !!useIdentity().data?.roles.length;
  const { may, viewsKind } = useRights();
  const useList = <T>(path: string, allowed = true) => useData<T>(tenant && allowed ? path : undefined, { intervalMillis: 30_000 }).data;
  const lists = Object.keys(useSummary().data?.workloads ?? {}).map((kind) => LIST_OF_KIND.get(kind) ?? 'workloads');
  const namedVolumes = useList<NamedVolumePage>(withQuery(apiPath('named-volumes'), { limit: 0 }), may('viewRoles'))?.total;
  const counts: Record<string, number | undefined> = {
    batches: useList<{ stored: StoredBatch[] }>(STORED_PATH, viewsKind('batch'))?.stored.length,
    frameworks: useList<FrameworkPage>(listPath('frameworks', { limit: FRAMEWORKS_MAX }))?.items.filter(({ plugin }) => !plugin).length,
    volumes: useList<VolumePage>(listPath('volumes', { limit: 1 }), may('viewRoles'))?.total || namedVolumes,
    secrets: useList<SecretList>(apiPath('secrets'), may('viewRoles'))?.secrets.length,
  };
  return (area) => !tenant || ALWAYS.includes(area) || lists.includes(area) || !!counts[area];
}

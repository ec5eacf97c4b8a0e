import { apiPath, listPath, withQuery } from '../data/http';
import { useIdentity, useRights } from '../data/rights';
import { useSummary } from '../data/summary';
import { useData } from '../data/use-data';
import type { FrameworkPage, NamedVolumePage, SecretList, VolumePage } from '../schema';
import { useKinds } from '../workloads/kinds';

const ALWAYS = ['cluster', 'problems', 'usage', 'manual', 'tasks'];
/** More than a cluster has scheduler plugins, so that the response includes a framework of the tenant's own. */
const FRAMEWORKS_MAX = 20;

/** Whether a tenant has anything in an area of the console. For other users, every area counts as in use. */
export function useAreasInUse(): (area: string) => boolean {
  const tenant = !!useIdentity().data?.roles.length;
  const { may } = useRights();
  const useList = <T>(path: string, allowed = true) => useData<T>(tenant && allowed ? path : undefined, { intervalMillis: 30_000 }).data;
  const workloads = useSummary().data?.workloads ?? {};
  // A kind declares a table only if the user has rows in it.
  const lists = useKinds()
    .lists.filter(({ kinds, tables }) => tables || kinds.some((kind) => kind in workloads))
    .map(({ route }) => route.join('/'));
  const namedVolumes = useList<NamedVolumePage>(withQuery(apiPath('named-volumes'), { limit: 0 }), may('viewRoles'))?.total;
  const counts: Record<string, number | undefined> = {
    frameworks: useList<FrameworkPage>(listPath('frameworks', { limit: FRAMEWORKS_MAX }))?.items.filter(({ plugin }) => !plugin).length,
    volumes: useList<VolumePage>(listPath('volumes', { limit: 1 }), may('viewRoles'))?.total || namedVolumes,
    secrets: useList<SecretList>(apiPath('secrets'), may('viewRoles'))?.secrets.length,
  };
  return (area) => !tenant || ALWAYS.includes(area) || lists.includes(area) || !!counts[area];
}

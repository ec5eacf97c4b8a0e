import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import type { WorkloadCatalog } from '../schema';

/** The workload kinds and pages that plugins provide. */
export const useCatalog = () => useData<WorkloadCatalog>(apiPath('workloads'), { intervalMillis: 5_000 });

/** Whether the cluster has the pools plugin, and the user may see its node pools. */
export const useHasPools = (): boolean => !!useCatalog().data?.kinds.some(({ name }) => name === 'pool');

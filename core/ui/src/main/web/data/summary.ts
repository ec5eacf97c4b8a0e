/** The cluster summary. Every page polls it, so it also shows whether a leader is responding. */
import type { ClusterSummary, StatusCounts } from '../schema';
import { apiPath } from './http';
import { useStore } from './store';
import { masterReachable, useData } from './use-data';

export const useSummary = () => useData<ClusterSummary>(apiPath('summary'));

export const totalCount = (counts: StatusCounts = {}): number => Object.values(counts).reduce((sum, count) => sum + count, 0);

export function useConnection(): 'connecting' | 'live' | 'lost' {
  const { loading, error } = useSummary();
  if (!useStore(masterReachable) || (error && error.status >= 500)) return 'lost';
  return loading ? 'connecting' : 'live';
}

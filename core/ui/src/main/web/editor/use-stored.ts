/** Reads a workload's definition. */
import { type Result, useData } from '../data/use-data';
import { importerOf } from '../importers/syntaxes';
import type { Stored } from './definitions';
import { type Described, describedPath } from './format';

interface Options {
  intervalMillis: number;
}

/** The definition in the format `moorage: 1`, whichever syntax defines it. */
export const useDescribed = (kind: string, id: string | undefined, options?: Options) => useData<Described>(id && describedPath(kind, id), options);

/** The definition in the syntax in which it was written. */
export function useStored(kind: string, id: string | undefined, options?: Options): Result<Stored> {
  const result = useDescribed(kind, id, options);
  // A plugin of an earlier release ignores the view, and responds with its details.
  const described = result.data?.complete && result.data;
  const settled = !!result.data || (result.error?.status ?? 500) < 500;
  const olderPath = id && settled && described?.converted !== false ? importerOf(kind).readPath?.(id, described) : undefined;
  const older = useData<Stored>(olderPath, options);
  if (!olderPath) return { ...result, data: described && { definition: described.definition, described } };
  return { ...older, data: older.data && { ...older.data, described } };
}

/** Reads a workload's definition in the syntax in which it is defined. */
import { type Result, useData } from '../data/use-data';
import type { DefinitionKind, Stored } from './definitions';
import { type Described, describedPath } from './native';

export function useStored(kind: DefinitionKind, id: string | undefined, options?: { intervalMillis: number }): Result<Stored> {
  const native = useData<Described>(id && kind.route && describedPath(kind.route, id), options);
  // A plugin of an earlier release ignores the view, and responds with its details.
  const described = native.data?.complete && native.data;
  const inFormat = !kind.readPath || described?.converted === false;
  const settled = !kind.route || !!native.data || (native.error?.status ?? 500) < 500;
  const older = useData<Stored>(id && settled && !inFormat ? kind.readPath?.(id) : undefined, options);
  if (inFormat || !settled) return { ...native, data: described && { definition: described.definition, described } };
  return { ...older, data: older.data && { ...older.data, described } };
}

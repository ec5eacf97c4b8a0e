import type { ComponentChildren } from 'preact';
import { useRights } from '../data/rights';
import type { Column } from './table';

/** Shows its children only to a user who may change workloads of the kind. */
export function MayChange({ kind, children }: { kind: string; children: ComponentChildren }) {
  return useRights().changesKind(kind) ? <>{children}</> : null;
}

/** Leaves out the column of actions unless the user may take some. */
export const withActions = <R,>(allowed: boolean, columns: Column<R>[]): Column<R>[] => columns.filter(({ id }) => allowed || id !== 'actions');

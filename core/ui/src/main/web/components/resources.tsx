/** Amounts of resources as text, bars, tiles and table columns. */
import { formatPercent, formatResource, formatResourceCell } from '../format';
import { RECLAIM_GUIDE } from '../manual/guides';
import type { Amounts } from '../schema';
import type { Tone } from './badge';
import { Stat } from './layout';
import { Meter } from './meter';
import type { Column } from './table';

const TITLES = new Map(Object.entries({ cpus: 'CPUs', mem: 'Memory', disk: 'Disk', gpus: 'GPUs', ports: 'Ports' }));
const NEARLY_FULL = 0.9;

export const resourceTitle = (name: string): string => TITLES.get(name) ?? name;

const builtInFirst = (a: string, b: string): number => Number(TITLES.has(b)) - Number(TITLES.has(a)) || a.localeCompare(b);

/** CPUs and memory, followed by every other resource in any of the amounts. */
export const resourceNames = (...amounts: Amounts[]): string[] => [...new Set(['cpus', 'mem', ...amounts.flatMap(Object.keys).sort(builtInFirst)])];

/** For example "2 cpus, 1 GiB mem". */
export const describeAmounts = (amounts: Amounts): string =>
  resourceNames(amounts)
    .flatMap((name) => (amounts[name] === undefined ? [] : `${formatResource(name, amounts[name])} ${name}`))
    .join(', ');

const fillTone = (value: number, total: number): Tone => (value >= NEARLY_FULL * total ? 'warn' : 'info');

/** A part of a total, as text above a bar. */
export function Ratio({ resource = '', value = 0, total = 0, tone }: { resource?: string; value?: number; total?: number; tone?: Tone }) {
  return (
    <div class="ratio">
      {formatResource(resource, value)} <span class="muted">of {formatResource(resource, total)}</span>
      <Meter total={total} segments={[{ value, tone: tone ?? fillTone(value, total) }]} />
    </div>
  );
}

interface Allocation {
  allocated: Amounts;
  total: Amounts;
  reclaimed?: Amounts;
  revocableInUse?: Amounts;
}

/** The amounts that overlap the allocation, such as "1.5 reclaimed, 1 revocable". Empty if there are none. */
export const describeReclaim = (name: string, { reclaimed, revocableInUse }: Pick<Allocation, 'reclaimed' | 'revocableInUse'> = {}): string =>
  Object.entries({ reclaimed: reclaimed?.[name], revocable: revocableInUse?.[name] })
    .flatMap(([label, value]) => (value ? `${formatResource(name, value)} ${label}` : []))
    .join(', ');

export const ReclaimNote = () => (
  <small>
    <a href={RECLAIM_GUIDE}>Reclaimed</a> resources are allocated but idle. Revocable tasks may borrow them until their owner needs them.
  </small>
);

export function AllocationTiles({ allocated, total, ...reclaim }: Allocation) {
  return (
    <div class="stats">
      {resourceNames(total).map((name) => (
        <Stat key={name} label={`${resourceTitle(name)} allocated`} value={formatPercent((allocated[name] ?? 0) / (total[name] || Infinity))}>
          <Ratio resource={name} value={allocated[name]} total={total[name]} />
          {describeReclaim(name, reclaim)}
          {describeReclaim(name, reclaim) && <ReclaimNote />}
        </Stat>
      ))}
    </div>
  );
}

/** Columns for CPUs and memory. GPUs and custom resources appear below the CPUs. */
export function resourceColumns<R>(amountsOf: (row: R) => Amounts): Column<R>[] {
  const devices = (row: R) => Object.entries(amountsOf(row)).filter(([name, value]) => value > 0 && (name === 'gpus' || !TITLES.has(name)));
  return ['cpus', 'mem'].map((id) => ({
    id,
    title: resourceTitle(id),
    numeric: true,
    sortable: true,
    cell: (row) => (
      <>
        {formatResourceCell(id, amountsOf(row)[id] ?? 0)}
        {id === 'cpus' && <small>{describeAmounts(Object.fromEntries(devices(row)))}</small>}
      </>
    ),
  }));
}

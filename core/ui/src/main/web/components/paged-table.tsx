/** Tables with search, sorting and pages. */
import { ChevronLeft, ChevronRight, ChevronsLeft, ChevronsRight, type IconNode, Search } from 'lucide';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { formatNumber } from '../format';
import { Icon } from './icon';
import { type ListState, PAGE_SIZE, useListState } from './list-state';
import { Table, type TableProps } from './table';

export interface ListProps<R> extends TableProps<R> {
  /** Separates the URL parameters of two tables on one page. */
  prefix?: string;
  defaultSort?: string;
  /** More controls for the toolbar. */
  children?: ComponentChildren;
}

interface Paging {
  state: ListState;
  /** Undefined until the rows have loaded. */
  total?: number;
  /** Whether the rows and the total belong to an earlier search, order or page. */
  stale?: boolean;
}

function Pager({ state: { page, offset, update }, total = 0, stale }: Paging) {
  const last = Math.max(1, Math.ceil(total / PAGE_SIZE));
  useEffect(() => {
    if (page > last && !stale) update({ page: last });
  }, [page, last, stale]);
  // Unlike disabled, aria-disabled lets the button keep the focus.
  const step = (label: string, icon: IconNode, target: number) => (
    <button type="button" class="small" aria-label={label} aria-disabled={target === page} onClick={() => update({ page: target })}>
      <Icon icon={icon} />
    </button>
  );
  return last === 1 ? null : (
    <div class="row pager">
      <span class="muted spacer">{`${formatNumber(offset + 1)}–${formatNumber(Math.min(total, offset + PAGE_SIZE))} of ${formatNumber(total)}`}</span>
      {step('First page', ChevronsLeft, 1)}
      {step('Previous page', ChevronLeft, Math.max(1, page - 1))}
      {step('Next page', ChevronRight, Math.min(last, page + 1))}
      {step('Last page', ChevronsRight, last)}
    </div>
  );
}

/** One page of rows between a toolbar and a pager. */
export function PagedTable<R>({ state, total, stale, children, empty, ...table }: ListProps<R> & Paging) {
  const label = `Search ${table.title.toLowerCase()}`;
  const noMatch = total === 0 && (state.search || state.status) && (
    <>
      Nothing matches.{' '}
      <button type="button" class="link" onClick={() => state.update({ q: '', status: '' })}>
        Clear filters
      </button>
    </>
  );
  return (
    <div class="section" aria-busy={stale}>
      <div class="row">
        <div class="search-box">
          <Icon icon={Search} />
          <input type="search" aria-label={label} placeholder={label} maxLength={200} value={state.search} onInput={(event) => state.update({ q: event.currentTarget.value })} />
          {!state.search && <kbd aria-hidden="true">/</kbd>}
        </div>
        {children}
      </div>
      <Table {...table} empty={noMatch || empty} sort={state.sort} onSort={(sort) => state.update({ sort })} />
      {total !== undefined && <Pager state={state} total={total} stale={stale} />}
    </div>
  );
}

const collator = new Intl.Collator('en', { numeric: true });

const compare = (a: string | number = '', b: string | number = ''): number =>
  typeof a === 'number' && typeof b === 'number' ? a - b : collator.compare(String(a), String(b));

/** Searches, sorts and pages rows that are already loaded. */
export function ClientTable<R>({ rows, columns, ...list }: ListProps<R>) {
  const state = useListState(list.prefix, list.defaultSort);
  const words = state.search.toLowerCase().split(/\s+/);
  const matches = rows.filter((row) => {
    const text = columns.map((column) => column.value?.(row)).join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const key = columns.find(({ id }) => id === state.sort.replace(/^-/, ''))?.value;
  const direction = state.sort.startsWith('-') ? -1 : 1;
  if (key) matches.sort((a, b) => direction * compare(key(a), key(b)));
  return (
    <PagedTable
      {...list}
      state={state}
      total={matches.length}
      rows={matches.slice(state.offset, state.offset + PAGE_SIZE)}
      columns={columns.map((column) => ({ sortable: column.value !== undefined, ...column }))}
    />
  );
}

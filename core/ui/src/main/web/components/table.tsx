import { ArrowDown, ArrowUp, ChevronsUpDown } from 'lucide';
import type { ComponentChildren } from 'preact';
import { formatAmount, formatNumber } from '../format';
import { Icon } from './icon';
import { Empty } from './notice';

export interface Column<R> {
  /** Also the sort key. */
  id: string;
  title: string;
  /** The default cell content. A client-paged table searches and sorts by it. */
  value?: (row: R) => string | number | undefined;
  cell?: (row: R) => ComponentChildren;
  numeric?: boolean;
  sortable?: boolean;
}

export interface TableProps<R> {
  title: string;
  columns: Column<R>[];
  rows: R[];
  rowKey: (row: R) => string | number;
  empty?: ComponentChildren;
}

interface Sorting {
  /** A column ID, after a minus sign for descending order. */
  sort?: string;
  onSort?: (sort: string) => void;
}

function Heading<R>({ column: { id, title, numeric, sortable }, sort, onSort }: Sorting & { column: Column<R> }) {
  const order = sort === id ? 'ascending' : sort === `-${id}` ? 'descending' : undefined;
  const descendNext = order ? order === 'ascending' : numeric;
  return (
    <th scope="col" class={numeric ? 'numeric' : undefined} aria-sort={order}>
      {sortable && onSort ? (
        <button type="button" aria-label={`Sort by ${title}`} onClick={() => onSort(descendNext ? `-${id}` : id)}>
          {title}
          <Icon icon={order ? { ascending: ArrowUp, descending: ArrowDown }[order] : ChevronsUpDown} />
        </button>
      ) : (
        title
      )}
    </th>
  );
}

/** If any number in a column has a fraction, all of them get two decimals. */
function defaultCell<R>({ value }: Column<R>, rows: R[]): (row: R) => ComponentChildren {
  const fractional = rows.map((row) => value?.(row)).some((content) => typeof content === 'number' && !Number.isInteger(content));
  const format = fractional ? formatAmount : formatNumber;
  return (row) => {
    const content = value?.(row);
    return typeof content === 'number' ? format(content) : content;
  };
}

export function Table<R>({ title, columns, rows, rowKey, empty = 'None.', ...sorting }: TableProps<R> & Sorting) {
  const cells = columns.map((column) => ({ ...column, cell: column.cell ?? defaultCell(column, rows) }));
  return (
    <div class="table">
      <table aria-label={title}>
        <thead>
          <tr>
            {columns.map((column) => (
              <Heading key={column.id} column={column} {...sorting} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={rowKey(row)}>
              {cells.map((column) => (
                <td key={column.id} class={column.numeric ? 'numeric' : undefined}>
                  {column.cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <Empty>{empty}</Empty>}
    </div>
  );
}

/** A dialog that finds any workload, agent, role, framework or task, and the keyboard shortcuts for searching. */
import { Search } from 'lucide';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Dialog, Empty, Icon } from '../components';
import { listPath } from '../data/http';
import { useData } from '../data/use-data';
import { useDebounced } from '../data/use-debounced';
import { shortTaskId } from '../format';
import type { AgentRow, FrameworkRow, RoleRow, TaskRow, WorkloadRow } from '../schema';
import { taskHref, workloadHref } from './links';
import { href } from './router';

const MATCHES_PER_LIST = 5;

type Match = [name: string, type: string, target: string];

function useMatches<R>(list: string, q: string, describe: (row: R) => Match) {
  const { data, loading } = useData<{ items: R[] }>(q ? listPath(list, { q, limit: MATCHES_PER_LIST }) : undefined, { intervalMillis: Infinity });
  return { loading, matches: data?.items.map(describe) ?? [] };
}

function moveFocus(event: KeyboardEvent): void {
  const stops = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('input, a')];
  const index = stops.indexOf(event.target as HTMLElement);
  if (event.key === 'Enter' && index === 0) stops[1]?.click();
  else if (event.key === 'ArrowDown') stops[index + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[index - 1]?.focus();
  else return;
  event.preventDefault();
}

function SearchDialog({ onClose }: { onClose: () => void }) {
  const [text, setText] = useState('');
  const q = useDebounced(text.trim());
  const lists = [
    useMatches<WorkloadRow>('workloads', q, (row) => [row.id, row.kind, workloadHref(row.kind, row.id)]),
    useMatches<AgentRow>('agents', q, (row) => [row.hostname, 'agent', href(['agents', row.id])]),
    useMatches<RoleRow>('roles', q, (row) => [row.role, 'role', href(['roles', row.role])]),
    useMatches<FrameworkRow>('frameworks', q, (row) => [row.name, 'framework', href(['frameworks', row.id])]),
    useMatches<TaskRow>('tasks', q, (row) => [shortTaskId(row.id), 'task', taskHref(row)]),
  ];
  const loading = q !== text.trim() || lists.some((list) => list.loading);
  const matches = loading ? [] : lists.flatMap((list) => list.matches);
  return (
    <Dialog title="Search the cluster" onClose={onClose}>
      <div class="section" onKeyDown={moveFocus}>
        <input aria-label="Name or ID" placeholder="Workload, agent, role, framework or task" maxLength={200} onInput={(event) => setText(event.currentTarget.value)} />
        <div class="jump-results" aria-live="polite">
          {matches.map(([name, type, target]) => (
            <a key={target} href={target} onClick={onClose}>
              {name} <small>{type}</small>
            </a>
          ))}
          {text.trim() && matches.length === 0 && <Empty>{loading ? 'Searching…' : 'Nothing matches.'}</Empty>}
        </div>
      </div>
    </Dialog>
  );
}

export function GlobalSearch() {
  const [open, setOpen] = useState(false);
  useLayoutEffect(() => {
    const shortcut = (event: KeyboardEvent) => {
      if (event.defaultPrevented || document.querySelector('dialog[open]')) return;
      const modified = event.ctrlKey || event.metaKey;
      const typing = (event.composedPath()[0] as Element).closest('input, textarea, select, [contenteditable]');
      if (modified ? event.key !== 'k' : event.key !== '/' || typing) return;
      event.preventDefault();
      const pageSearch = modified ? null : document.querySelector<HTMLElement>('main input[type=search]');
      if (pageSearch) pageSearch.focus();
      else setOpen(true);
    };
    addEventListener('keydown', shortcut);
    return () => removeEventListener('keydown', shortcut);
  }, []);
  return (
    <>
      <button type="button" class="jump-button" onClick={() => setOpen(true)}>
        <Icon icon={Search} /> Go to… <kbd aria-hidden="true">Ctrl K</kbd>
      </button>
      {open && <SearchDialog onClose={() => setOpen(false)} />}
    </>
  );
}

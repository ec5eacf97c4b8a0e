import type { ComponentChildren } from 'preact';
import { useRights } from '../data/rights';
import { formatNumber } from '../format';
import { useQuery } from '../shell/router';

export interface Tab {
  id: string;
  title: string;
  count?: number;
  /** Hides the tab from users without this right. */
  needs?: 'readFiles';
  render: () => ComponentChildren;
}

/** Renders only the selected tab, whose ID is kept in the URL. */
export function Tabs({ label, tabs: all, param = 'tab' }: { label: string; tabs: Tab[]; param?: string }) {
  const { may } = useRights();
  const tabs = all.filter(({ needs }) => !needs || may(needs));
  const [id, select] = useQuery(param, tabs[0]?.id);
  const index = Math.max(0, tabs.findIndex((tab) => tab.id === id));
  const selected = tabs[index];
  const move = (event: KeyboardEvent) => {
    const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined || event.altKey) return;
    event.preventDefault();
    const next = (target + tabs.length) % tabs.length;
    select(tabs[next]?.id);
    (event.currentTarget as HTMLElement).querySelectorAll('button')[next]?.focus();
  };
  return (
    <div class="stack">
      <div role="tablist" aria-label={label} onKeyDown={move}>
        {tabs.map((tab) => (
          <button key={tab.id} type="button" role="tab" aria-selected={tab === selected} tabIndex={tab === selected ? 0 : -1} onClick={() => select(tab.id)}>
            {tab.title}
            {tab.count !== undefined && <span class="count">{formatNumber(tab.count)}</span>}
          </button>
        ))}
      </div>
      <div key={selected?.id} class="stack" role="tabpanel" aria-label={selected?.title}>
        {selected?.render()}
      </div>
    </div>
  );
}

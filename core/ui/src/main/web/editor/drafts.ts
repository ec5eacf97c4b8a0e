/** Unsaved edits. They outlive navigation and sign-in, but stay in memory because a definition can contain passwords. */
import { useState } from 'preact/hooks';
import type { Stored } from './definitions';

export interface Draft {
  text: string;
  /** The definition that the draft replaces; absent for a new workload. */
  base?: Stored;
}

const drafts = new Map<string, Draft>();

addEventListener('beforeunload', (event) => {
  if (drafts.size > 0) event.preventDefault();
});

export function useDraft(key: string, initial: () => Draft) {
  const [draft, setDraft] = useState(() => drafts.get(key) ?? initial());
  return {
    draft,
    edited: drafts.has(key),
    update(next: Draft) {
      drafts.set(key, next);
      setDraft(next);
    },
    discard: () => drafts.delete(key),
  };
}

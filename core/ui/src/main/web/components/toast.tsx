import { X } from 'lucide';
import { useEffect, useRef } from 'preact/hooks';
import { Store, useStore } from '../data/store';
import type { Tone } from './badge';
import { Icon } from './icon';
import { Notice } from './notice';

const VISIBLE_MILLIS = 6_000;

interface Toast {
  text: string;
  tone: Tone;
  action?: { label: string; run: () => void };
}

const current = new Store<Toast | undefined>(undefined);
const dismiss = () => current.set(undefined);

/** Shows a message in place of the previous one. An error stays until it is dismissed. */
export function toast(text: string, tone: Tone = 'good', action?: Toast['action']): void {
  current.set({ text, tone, action });
}

export function ToastHost() {
  const shown = useStore(current);
  const actionButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    actionButton.current?.focus();
    const timer = shown && shown.tone !== 'bad' ? setTimeout(dismiss, VISIBLE_MILLIS) : undefined;
    return () => clearTimeout(timer);
  }, [shown]);
  const act = () => {
    dismiss();
    shown?.action?.run();
  };
  return (
    <div class="toast" role="status" data-testid="outcome" onKeyDown={(event) => event.key === 'Escape' && dismiss()}>
      {shown && (
        <Notice tone={shown.tone}>
          <p>{shown.text}</p>
          {shown.action && (
            <button type="button" class="small" ref={actionButton} onClick={act}>
              {shown.action.label}
            </button>
          )}
          <button type="button" class="icon-button" aria-label="Dismiss" onClick={dismiss}>
            <Icon icon={X} />
          </button>
        </Notice>
      )}
    </div>
  );
}

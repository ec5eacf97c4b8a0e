/** Modal dialogs. The browser keeps the focus inside, closes them on Escape, and restores the focus afterwards. */
import { X } from 'lucide';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { errorMessage } from '../data/http';
import { Store, useStore } from '../data/store';
import { refresh } from '../data/use-data';
import { Icon } from './icon';
import { Notice } from './notice';

interface DialogProps {
  title: string;
  onClose: () => void;
  wide?: boolean;
  children: ComponentChildren;
}

/** Open for as long as it is rendered. */
export function Dialog({ title, onClose, wide, children }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  return (
    <dialog ref={ref} class={wide ? 'wide' : undefined} aria-label={title} onCancel={onClose}>
      <h2>{title}</h2>
      {children}
      <button type="button" class="icon-button" aria-label="Close" onClick={onClose}>
        <Icon icon={X} />
      </button>
    </dialog>
  );
}

interface FormDialogProps extends DialogProps {
  /** The label of the submit button. */
  submit: string;
  danger?: boolean;
  /** If this fails, the dialog stays open and shows the error. */
  onSubmit: (values: FormData) => Promise<unknown>;
}

export function FormDialog({ submit, danger, onSubmit, children, ...dialog }: FormDialogProps) {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<string>();
  const send = async (event: Event) => {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    try {
      await onSubmit(new FormData(event.target as HTMLFormElement));
      dialog.onClose();
    } catch (failure) {
      setError(errorMessage(failure));
    }
    setBusy(false);
    refresh();
  };
  return (
    <Dialog {...dialog}>
      <form class="stack" onSubmit={send}>
        {children}
        {error && <Notice tone="bad">{error}</Notice>}
        <div class="row dialog-actions">
          <button type="button" onClick={dialog.onClose}>
            Go back
          </button>
          <button class={danger ? 'primary danger' : 'primary'} aria-disabled={busy}>
            {submit}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

export interface Question {
  title: string;
  text: ComponentChildren;
  /** Listed below the text. */
  items?: string[];
  /** The label of the button that confirms. */
  action: string;
}

const pending = new Store<(Question & { resolve: (confirmed: boolean) => void }) | undefined>(undefined);

/** Asks the user to confirm a destructive action. */
export const confirm = (question: Question): Promise<boolean> => new Promise((resolve) => pending.set({ ...question, resolve }));

/** An answer can lead to the next question, which must stay open when the previous dialog closes. */
function close(question = pending.get()): void {
  question?.resolve(false);
  if (pending.get() === question) pending.set(undefined);
}

addEventListener('hashchange', () => close());

export function ConfirmHost() {
  const question = useStore(pending);
  // The sign-in page replaces this, and whoever signs in next must not be asked.
  useLayoutEffect(() => () => close(), []);
  return question ? (
    <FormDialog key={question.title} title={question.title} submit={question.action} danger onSubmit={async () => question.resolve(true)} onClose={() => close(question)}>
      <p>{question.text}</p>
      {question.items && (
        <ul>
          {question.items.map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      )}
    </FormDialog>
  ) : null;
}

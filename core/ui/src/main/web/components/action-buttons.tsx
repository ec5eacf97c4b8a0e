import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../data/use-action';
import { type Question, confirm } from './dialog';

interface ActionProps {
  /** The accessible name, which also appears in the toast. */
  label: string;
  run: () => Promise<unknown>;
  /** Asked first. */
  question?: Question;
  class?: string;
  children?: ComponentChildren;
}

/** A button that sends one request. It keeps the focus while the request runs. */
export function ActionButton({ label, run, question, children = label, class: classes }: ActionProps) {
  const action = useAction();
  const click = async () => {
    if (!action.busy && (!question || (await confirm(question)))) await action.run(label, run);
  };
  return (
    <button type="button" class={classes} aria-label={label} aria-disabled={action.busy} onClick={click}>
      {children}
    </button>
  );
}

interface DialogButtonProps {
  text: string;
  label?: string;
  class?: string;
  children: (close: () => void) => ComponentChildren;
}

/** A button that opens a dialog. */
export function DialogButton({ text, label, children, class: classes }: DialogButtonProps) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class={classes} aria-label={label} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {text}
      </button>
      {open && children(() => setOpen(false))}
    </>
  );
}

import type { Terminal } from '@xterm/xterm';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { call, errorMessage } from '../data/http';
import type { ExecTicket } from '../schema';
import { attach } from './session';
import { openTerminal } from './xterm';

/** An interactive command in a task. It starts only on request, so that opening a link runs nothing. */
export function TaskTerminal({ path, available }: { path: string; available: boolean }) {
  const parent = useRef<HTMLDivElement>(null);
  const terminal = useRef<Terminal>(null);
  const disconnect = useRef<() => void>(null);
  const [command, setCommand] = useState('sh');
  const [{ open, message }, setStatus] = useState({ open: false, message: '' });

  useLayoutEffect(() => {
    const opened = (terminal.current = openTerminal(parent.current!));
    // A shell needs Tab for completion, so Shift+Tab is the way out.
    opened.attachCustomKeyEventHandler((event) => event.key !== 'Tab' || (!event.shiftKey && disconnect.current !== null));
    return () => {
      disconnect.current?.();
      terminal.current = null;
      opened.dispose();
    };
  }, []);

  const ended = (reason: string) => {
    disconnect.current = null;
    setStatus({ open: false, message: reason });
  };
  const connect = async () => {
    const { rows, cols: columns } = terminal.current!;
    const line = command.trim();
    setStatus({ open: true, message: 'Connecting…' });
    // The name of a program needs no shell, which an image may lack.
    const body = { command: /^[\w./-]+$/.test(line) ? [line] : ['sh', '-c', line], env: { TERM: 'xterm-256color' }, tty: { rows, columns } };
    const ticket = await call<ExecTicket>('POST', `${path}/exec`, body);
    if (!terminal.current) return;
    terminal.current.reset();
    terminal.current.focus();
    disconnect.current = attach(terminal.current, ticket.path, { started: () => setStatus({ open: true, message: 'Connected.' }), ended });
  };
  const toggle = (event: Event) => {
    event.preventDefault();
    if (open) disconnect.current?.();
    else connect().catch((error: unknown) => ended(errorMessage(error)));
  };
  return (
    <div class="section">
      <form class="row" onSubmit={toggle}>
        <label class="row">
          Command
          <input required spellcheck={false} disabled={open} value={command} onInput={(event) => setCommand(event.currentTarget.value)} />
        </label>
        <button class={open ? undefined : 'primary'} disabled={!open && !available}>
          {open ? 'Disconnect' : 'Connect'}
        </button>
        <span class="muted" role="status" data-testid="terminal-status">
          {message || (available ? 'Runs inside the task, as its user.' : 'The task is not running.')}
        </span>
      </form>
      <div class="terminal-frame">
        <div ref={parent} />
      </div>
      <small>
        <kbd>Shift</kbd> + <kbd>Tab</kbd> moves the focus out of the terminal. Leaving this view kills the command.
      </small>
    </div>
  );
}

/** Connects a terminal to the exec WebSocket. core/link/README.md describes the protocol. */
import type { Terminal } from '@xterm/xterm';

const FRAME = { stdin: 0, stdout: 1, stderr: 2, exit: 3, resize: 4, ack: 5, started: 6, error: 7, heartbeat: 8 };
const PAYLOAD_BYTES_MAX = 32 * 1024;
const UNACKNOWLEDGED_MAX = 16;
const HEARTBEAT_MILLIS = 15_000;

interface Listener {
  started(): void;
  ended(message: string): void;
}

/** Returns the function that disconnects, which makes the agent kill the command. */
export function attach(terminal: Terminal, path: string, listener: Listener): () => void {
  const socket = new WebSocket(location.origin.replace(/^http/, 'ws') + path);
  const input: Uint8Array[] = [];
  let started = false;
  let credit = UNACKNOWLEDGED_MAX;

  const send = (type: number, payload: Iterable<number> = []) => {
    if (started && socket.readyState === WebSocket.OPEN) socket.send(new Uint8Array([type, ...payload]));
  };
  const flush = () => {
    for (; started && credit > 0 && input.length > 0; credit--) send(FRAME.stdin, input.shift());
  };
  const enqueue = (bytes: Uint8Array) => {
    for (let at = 0; at < bytes.length; at += PAYLOAD_BYTES_MAX) input.push(bytes.subarray(at, at + PAYLOAD_BYTES_MAX));
    flush();
  };
  const sendSize = () =>
    send(
      FRAME.resize,
      [terminal.rows, terminal.cols].flatMap((size) => [size >> 8, size & 0xff]),
    );
  const heartbeat = setInterval(() => send(FRAME.heartbeat), HEARTBEAT_MILLIS);
  const subscriptions = [
    terminal.onData((text) => enqueue(new TextEncoder().encode(text))),
    terminal.onBinary((text) => enqueue(Uint8Array.from(text, (char) => char.charCodeAt(0)))),
    terminal.onResize(sendSize),
  ];
  const end = (message: string) => {
    socket.onclose = socket.onmessage = null;
    socket.close();
    clearInterval(heartbeat);
    subscriptions.forEach((subscription) => subscription.dispose());
    listener.ended(message);
  };

  socket.binaryType = 'arraybuffer';
  socket.onclose = () => end('The connection to the master was lost.');
  socket.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => {
    const payload = new Uint8Array(data, 1);
    switch (new Uint8Array(data)[0]) {
      case FRAME.started:
        started = true;
        sendSize();
        flush();
        return listener.started();
      case FRAME.stdout:
      case FRAME.stderr:
        return terminal.write(payload, () => send(FRAME.ack));
      case FRAME.ack:
        credit++;
        return flush();
      case FRAME.exit:
        return end(`The command exited with code ${payload[0]}.`);
      case FRAME.error:
        return end(new TextDecoder().decode(payload));
    }
  };
  return () => end('Disconnected.');
}

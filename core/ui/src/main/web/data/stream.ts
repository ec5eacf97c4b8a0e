/** Server-sent events (WHATWG HTML, section 9.2) by fetch, which unlike EventSource can say in a header who asks. */
import { request } from './identity';

export interface Listener {
  opened(): void;
  event(type: string, data: string, id: string): void;
  /** It ended, by whomever; never after {@link Stream.close}. */
  ended(): void;
}

export interface Stream {
  close(): void;
}

/** Reads one answer to its end; whoever wants to go on asks again, from the last id that it heard. */
export function listen(path: string, listener: Listener, lastId?: string): Stream {
  const aborter = new AbortController();
  let closed = false;
  const read = async () => {
    const headers: Record<string, string> = { accept: 'text/event-stream' };
    if (lastId) headers['last-event-id'] = lastId;
    const response = await request(path, { headers, signal: aborter.signal });
    if (!response.ok || !response.body) return;
    if (!closed) listener.opened();
    const reader = response.body.getReader();
    const decoder = new TextDecoder();
    let rest = '';
    let type = '';
    let data: string[] = [];
    let id = lastId ?? '';
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      const lines = (rest + decoder.decode(chunk.value, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        if (line === '') {
          if (data.length > 0 && !closed) listener.event(type || 'message', data.join('\n'), id);
          type = '';
          data = [];
        } else if (!line.startsWith(':')) {
          const colon = line.indexOf(':');
          const field = colon < 0 ? line : line.slice(0, colon);
          const value = colon < 0 ? '' : line.slice(colon + 1).replace(/^ /, '');
          if (field === 'data') data.push(value);
          else if (field === 'event') type = value;
          else if (field === 'id') id = value;
        }
      }
    }
  };
  void read()
    .catch(() => undefined) // broken off: the same as an end
    .then(() => {
      if (!closed) listener.ended();
    });
  return {
    close: () => {
      closed = true;
      aborter.abort();
    },
  };
}

/** A contiguous part of a file, of bounded size, that can grow at either end. */

const BYTES_MAX = 1024 * 1024;
const LINES_MAX = 5_000;
const NEWLINE = 10;

export interface Excerpt {
  offset: number;
  bytes: Uint8Array;
}

export const endOf = ({ offset, bytes }: Excerpt): number => offset + bytes.length;

function lineStarts(bytes: Uint8Array): number[] {
  const starts = [];
  for (let start = 0; start < bytes.length; start = bytes.indexOf(NEWLINE, start) + 1 || bytes.length) starts.push(start);
  return starts;
}

function join(first: Excerpt, second: Excerpt): Excerpt {
  const bytes = new Uint8Array(first.bytes.length + second.bytes.length);
  bytes.set(first.bytes);
  bytes.set(second.bytes, first.bytes.length);
  return { offset: first.offset, bytes };
}

function tail({ offset, bytes }: Excerpt, lines: number): Excerpt {
  const cut = Math.max(lineStarts(bytes).at(-lines) ?? 0, bytes.length - BYTES_MAX);
  return { offset: offset + cut, bytes: bytes.subarray(cut) };
}

/** Drops the oldest lines if needed. A chunk that does not continue the excerpt replaces it. */
export function append(excerpt: Excerpt, chunk: Excerpt): Excerpt {
  if (chunk.offset !== endOf(excerpt)) return tail(chunk, LINES_MAX);
  return chunk.bytes.length === 0 ? excerpt : tail(join(excerpt, chunk), LINES_MAX);
}

/** Drops the newest lines if needed, but never all of them. The chunk must reach the excerpt, and may overlap it. */
export function prepend(excerpt: Excerpt, chunk: Excerpt): Excerpt {
  if (chunk.offset >= excerpt.offset || endOf(chunk) < excerpt.offset) return excerpt;
  const earlier = { offset: chunk.offset, bytes: chunk.bytes.subarray(0, excerpt.offset - chunk.offset) };
  const { offset, bytes } = join(tail(earlier, LINES_MAX / 2), excerpt);
  return { offset, bytes: bytes.subarray(0, Math.min(BYTES_MAX, lineStarts(bytes)[LINES_MAX] ?? BYTES_MAX)) };
}

/** Returns each line with its offset in the file. A first line that may be incomplete is left out, unless it is long. */
export function splitLines({ offset, bytes }: Excerpt): { offset: number; end: number; text: string }[] {
  const decoder = new TextDecoder();
  const starts = lineStarts(bytes);
  const lines = starts.map((start, index) => ({
    offset: offset + start,
    end: offset + (starts[index + 1] ?? bytes.length),
    text: decoder.decode(bytes.subarray(start, starts[index + 1]), { stream: true }),
  }));
  return offset > 0 && (starts[1] ?? Infinity) < 1024 ? lines.slice(1) : lines;
}

/** Follows a file by polling. Unlike a stream, this bounds the bandwidth however fast the task writes. */
import { ApiError } from '../data/http';
import { Store } from '../data/store';
import type { Chunk } from '../tasks/api';
import { type Excerpt, append, endOf, prepend } from './excerpt';

const POLL_MILLIS = 1_000;
const POLL_BYTES = 24 * 1024;
/** A reader that is further behind skips to the end of the file. */
const LAG_BYTES_MAX = 4 * POLL_BYTES;
const EARLIER_BYTES = 256 * 1024;

export interface LogState {
  excerpt: Excerpt;
  following: boolean;
  /** Undefined until the first response. */
  fileSize?: number;
  /** The agent has deleted the output before this offset. */
  firstOffset: number;
  skipped: boolean;
  error?: string;
}

export class LogReader {
  readonly state = new Store<LogState>({
    excerpt: { offset: 0, bytes: new Uint8Array() },
    following: true,
    firstOffset: 0,
    skipped: false,
  });
  private timer?: number;
  private stopped = false;

  /** With `awaited`, a file that cannot be read is expected to appear, as the log of a task that is starting does. */
  constructor(
    private readonly read: (offset: number, length: number) => Promise<Chunk>,
    private readonly awaited: boolean,
  ) {}

  async start(): Promise<void> {
    if (this.state.get().following && !document.hidden) await this.readNewer().catch((error: unknown) => this.fail(error));
    if (!this.stopped) this.timer = setTimeout(() => void this.start(), POLL_MILLIS);
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timer);
  }

  follow(following: boolean): void {
    this.update({ following });
  }

  async loadEarlier(): Promise<void> {
    this.follow(false);
    const { offset } = this.state.get().excerpt;
    const from = Math.max(0, offset - EARLIER_BYTES);
    try {
      const chunk = await this.read(from, offset - from);
      this.update({
        excerpt: prepend(this.state.get().excerpt, chunk),
        firstOffset: chunk.offset > from ? chunk.offset : 0,
        skipped: false,
        error: undefined,
      });
    } catch (error) {
      this.fail(error);
    }
  }

  private async readNewer(): Promise<void> {
    const { excerpt, fileSize: knownSize, skipped } = this.state.get();
    const opening = knownSize === undefined;
    const size = knownSize ?? (await this.read(0, 1)).fileSize;
    const lag = size - endOf(excerpt);
    const jump = opening || lag < 0 || lag > LAG_BYTES_MAX;
    const chunk = await this.read(jump ? Math.max(0, size - POLL_BYTES) : endOf(excerpt), POLL_BYTES);
    if (!this.state.get().following || this.state.get().excerpt !== excerpt) return;
    const truncated = chunk.fileSize < endOf(excerpt) && !jump;
    this.update({
      excerpt: truncated ? excerpt : append(excerpt, chunk),
      fileSize: chunk.fileSize,
      skipped: skipped || (!opening && lag > LAG_BYTES_MAX),
      error: undefined,
    });
  }

  fail(error: unknown): void {
    if (!this.awaited && error instanceof ApiError && error.status < 500 && error.status !== 429) this.follow(false);
    this.update({ error: error instanceof ApiError ? error.message : 'Cannot reach the master.' });
  }

  private update(change: Partial<LogState>): void {
    this.state.set({ ...this.state.get(), ...change });
  }
}

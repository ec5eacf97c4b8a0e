import { parseResponse } from './exact-number';
import { ApiError, fetchText } from './http';
import { Store } from './store';

const TIMEOUT_MILLIS = 15_000;
const RETRY_MILLIS = 1_500;
/** A large response is polled less often, so that one path costs at most 15 kB/s. */
const BYTES_PER_MILLI_MAX = 15;
/** The delay doubles from this value up to the interval: the effects of an action appear soon after the action. */
const FIRST_DELAY_MILLIS = 250;

export interface Result<T> {
  /** The last successful response. It is kept during an outage, and dropped on a client error such as 404. */
  data?: T;
  error?: ApiError;
  /** True until the first response. */
  loading: boolean;
}

/** Polls one path, one request at a time, while the tab is visible. */
export class Poller {
  readonly result = new Store<Result<unknown>>({ loading: true });
  private text?: string;
  private timer?: number;
  private pending?: AbortController;
  private delayMillis = FIRST_DELAY_MILLIS;

  constructor(
    private readonly path: string,
    private readonly intervalMillis: number,
    private readonly reachable: Store<boolean>,
  ) {}

  restart(): void {
    this.stop();
    this.delayMillis = Math.max(FIRST_DELAY_MILLIS, this.intervalMillis / 8);
    void this.poll();
  }

  stop(): void {
    clearTimeout(this.timer);
    this.pending?.abort();
  }

  private async poll(): Promise<void> {
    if (document.hidden) return;
    const { signal } = (this.pending = new AbortController());
    let delay = RETRY_MILLIS;
    try {
      const text = await fetchText(this.path, { signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MILLIS)]) });
      if (signal.aborted) return;
      if (text !== this.text) this.result.set({ data: parseResponse(text), loading: false });
      this.text = text;
      this.reachable.set(true);
      delay = Math.max(this.delayMillis, text.length / BYTES_PER_MILLI_MAX);
      this.delayMillis = Math.min(this.delayMillis * 2, this.intervalMillis);
    } catch (error) {
      if (signal.aborted) return;
      this.reachable.set(error instanceof ApiError);
      if (error instanceof ApiError) {
        const temporary = error.status >= 500 || error.status === 429;
        this.text = undefined;
        this.result.set({ data: temporary ? this.result.get().data : undefined, error, loading: false });
        if (!temporary) delay = this.intervalMillis;
      }
    }
    if (Number.isFinite(delay)) this.timer = setTimeout(() => void this.poll(), delay);
  }
}

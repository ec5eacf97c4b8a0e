/** The times of log lines, from the marks that the Java class LogMarks describes. */
import { ApiError } from '../data/http';
import { formatDuration } from '../format';
import { type Place, readChunk } from '../tasks/api';

const FILE = '.moorage-log-times';
const FILE_BYTES_MAX = 256 * 1024;
const MARK = /^(?:\+(\d+)\n)?(\d+) (\d+) (\d+)\n/gm;
/** This much of the known marks is read again, to notice that the agent has rewritten them. */
const OVERLAP_BYTES = 64;
const PRECISE_SECONDS = 3;

export const NO_TIME = '-';

export const hasTimes = (path: string): boolean => path === 'stdout' || path === 'stderr';

/** Uses the browser's time zone. A line may be older than its time by the precision, which shows if it is poor. */
export const formatLineTime = (millis: number, precisionSeconds: number): string =>
  new Date(millis).toLocaleString('sv') + (precisionSeconds > PRECISE_SECONDS ? ` ~${formatDuration(Math.ceil(precisionSeconds))}` : '');

export class LogTimes {
  private text = '';
  private marks: { size: number; millis: number; span: number; label?: string }[] = [];

  constructor(
    private readonly place: Place,
    private readonly log: string,
  ) {}

  async refresh(): Promise<void> {
    const { text } = this;
    const from = Math.max(0, text.length - OVERLAP_BYTES);
    const end = await this.read(from);
    this.text = end.startsWith(text.slice(from)) ? text.slice(0, from) + end : await this.read(0);
    this.marks = [...this.text.matchAll(MARK)].map(([, span, millis, stdout, stderr]) => ({
      size: Number(this.log === 'stdout' ? stdout : stderr),
      millis: Number(millis),
      span: Number(span ?? -1),
    }));
    // Sizes from before a truncation date nothing.
    this.marks.reduceRight((next, mark) => (mark.size = mark.size > next ? 0 : mark.size), Infinity);
  }

  /** Returns the time of the line that ends at an offset. */
  label(end: number): string {
    let low = 0;
    for (let high = this.marks.length; low < high; ) {
      const middle = (low + high) >> 1;
      if (this.marks[middle]!.size < end) low = middle + 1;
      else high = middle;
    }
    const mark = this.marks[low];
    return low > 0 && mark && mark.span >= 0 ? (mark.label ??= formatLineTime(mark.millis, mark.span / 1000)) : NO_TIME;
  }

  private async read(offset: number): Promise<string> {
    try {
      return new TextDecoder('latin1').decode((await readChunk(this.place, FILE, offset, FILE_BYTES_MAX)).bytes);
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return '';
      throw error;
    }
  }
}

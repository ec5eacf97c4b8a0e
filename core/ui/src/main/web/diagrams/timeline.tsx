/** Runs as bars on a shared time axis. */
import { Card, statusTone, useNow } from '../components';
import { formatDuration, formatTime } from '../format';
import './diagrams.css';

const DAY_MILLIS = 86_400_000;
const TICKS = [0, 0.25, 0.5, 0.75, 1];

export interface Span {
  lane: string;
  status: string;
  start: string;
  /** Absent while it runs. */
  end?: string;
  href?: string;
}

function tickFormat(rangeMillis: number): Intl.DateTimeFormat {
  if (rangeMillis > 30 * DAY_MILLIS) return new Intl.DateTimeFormat('en', { dateStyle: 'medium' });
  const detail = rangeMillis > DAY_MILLIS ? ({ month: 'short', day: 'numeric' } as const) : ({ second: '2-digit' } as const);
  return new Intl.DateTimeFormat('en', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23', ...detail });
}

export function Timeline({ spans }: { spans: Span[] }) {
  // The clock ticks less often than the data arrives, so a running bar could otherwise end before a finished one.
  const now = Math.max(useNow(), Date.now());
  if (spans.length === 0) return null;
  const bars = spans.map((span) => {
    const from = Date.parse(span.start);
    return { ...span, from, to: Math.max(from, span.end ? Date.parse(span.end) : now) };
  });
  const first = Math.min(...bars.map(({ from }) => from));
  const range = Math.max(4_000, ...bars.map(({ to }) => to - first));
  const percent = (millis: number) => `${(100 * millis) / range}%`;
  const format = tickFormat(range);
  // The tables have the same links, so the bars are not tab stops.
  const draw = ({ status, start, from, to, href }: (typeof bars)[number]) => (
    <a
      href={href}
      tabIndex={-1}
      class={`tone-${status === 'running' ? 'info' : statusTone(status)}`}
      title={`${status}: ${formatTime(start)}, ${formatDuration((to - from) / 1000)}`}
      style={{ left: percent(from - first), width: percent(to - from) }}
    />
  );
  return (
    <Card title="Timeline">
      <div class="timeline">
        {[...new Set(bars.map(({ lane }) => lane))].map((lane) => (
          <>
            <span title={lane}>{lane}</span>
            <div class="timeline-lane">{bars.filter((bar) => bar.lane === lane).map(draw)}</div>
          </>
        ))}
        <div class="timeline-axis">
          {TICKS.map((tick) => (
            <span>{format.format(first + tick * range)}</span>
          ))}
        </div>
      </div>
    </Card>
  );
}

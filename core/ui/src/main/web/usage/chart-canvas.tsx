/** Draws a chart with uPlot. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { cssToken, useTheme } from '../shell/theme';
import type { ChartProps, Line } from './chart';

interface Props extends ChartProps {
  index: number;
  onSelect: (index: number | undefined) => void;
}

const COLORS: Record<string, string> = { allocated: '--chart-1', used: '--chart-2', revocable: '--chart-3', reclaimed: '--chart-4', capacity: '--chart-6' };
const POWERS_OF_TWO = Array.from({ length: 44 }, (_, power) => 2 ** (power - 2));
const SPAN_SECONDS_MIN = 60;

function timeLabel(seconds: number, step: number): string {
  const date = new Date(seconds * 1000);
  const clock = date.toTimeString().slice(0, 8);
  if (step >= 86_400 || clock === '00:00:00') return date.toLocaleDateString('en', { month: 'short', day: 'numeric' });
  return step < 60 ? clock : clock.slice(0, 5);
}

/** A value between two gaps has no line, so it needs a dot. */
function isolatedPoints(plot: uPlot, series: number): number[] {
  const known = Array.from<unknown>(plot.data[series] ?? []).map((value) => value !== null);
  return known.flatMap((present, i) => (present && !known[i - 1] && !known[i + 1] ? [i] : []));
}

function series({ tone }: Line): uPlot.Series {
  const stroke = cssToken(COLORS[tone] ?? tone.replace('series', '--chart'));
  const points = { show: false, filter: isolatedPoints, fill: stroke };
  return tone === 'capacity' || tone === 'reclaimed' ? { stroke, points, dash: [5, 5] } : { stroke, points, width: 2, fill: `${stroke}24` };
}

function options({ lines, format, binary, onSelect }: Props): Omit<uPlot.Options, 'width' | 'height'> {
  const axis = { stroke: cssToken('--text-muted'), font: `12px ${cssToken('--font')}`, ticks: { show: false } };
  return {
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    series: [{}, ...lines.map(series)],
    scales: {
      x: {
        range: ({ data: [times] }) => {
          const last = times[times.length - 1] ?? 0;
          return [Math.min(times[0] ?? 0, last - SPAN_SECONDS_MIN), last];
        },
      },
      y: { range: (_plot, _min, max) => [0, max > 0 ? Math.max(0.05, max * 1.1) : 1] },
    },
    axes: [
      { ...axis, size: 28, gap: 9, space: 75, grid: { show: false }, values: (_plot, ticks, _axis, _space, step) => ticks.map((tick) => timeLabel(tick, step)) },
      { ...axis, size: 64, space: 28, grid: { stroke: cssToken('--border'), width: 1 }, values: (_plot, ticks) => ticks.map((tick) => format(tick)), ...(binary && { incrs: POWERS_OF_TWO }) },
    ],
    hooks: { setCursor: [(plot) => onSelect(plot.cursor.idx ?? undefined)] },
  };
}

export function ChartCanvas(props: Props) {
  const { title, times, lines, index } = props;
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  const data: uPlot.AlignedData = [times, ...lines.map((line) => line.values)];
  useLayoutEffect(() => {
    const element = box.current as HTMLDivElement;
    const size = () => ({ width: element.clientWidth, height: element.clientHeight });
    const created = (plot.current = new uPlot({ ...options(props), ...size() }, data, element));
    const observer = new ResizeObserver(() => created.setSize(size()));
    observer.observe(element);
    return () => {
      observer.disconnect();
      created.destroy();
    };
  }, [useTheme(), lines.map((line) => line.tone).join()]);
  useLayoutEffect(() => plot.current?.setData(data), [JSON.stringify(data)]);

  const move = (event: KeyboardEvent) => {
    const time = times[{ ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: times.length - 1 }[event.key] ?? -1];
    if (time === undefined || event.altKey) return;
    event.preventDefault();
    plot.current?.setCursor({ left: plot.current.valToPos(time, 'x'), top: 0 });
  };
  const leave = () => plot.current?.setCursor({ left: -10, top: -10 });
  return <div ref={box} role="img" aria-label={`${title} over time. The arrow keys select a time.`} tabIndex={0} onKeyDown={move} onBlur={leave} />;
}

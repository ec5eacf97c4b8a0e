import { useState } from 'preact/hooks';
import { formatTime } from '../format';
import { ChartCanvas } from './chart-canvas';
import './chart.css';

export interface Line {
  label: string;
  /** One value per time; null leaves a gap. */
  values: (number | null)[];
  tone: 'allocated' | 'used' | 'revocable' | 'reclaimed' | 'capacity' | `series-${1 | 2 | 3 | 4 | 5 | 6}`;
}

export interface ChartProps {
  title: string;
  /** Ascending epoch seconds. */
  times: number[];
  lines: Line[];
  format: (value: number) => string;
  /** Puts the ticks at powers of two, for amounts of memory. */
  binary?: boolean;
}

/** Lines over time. The legend shows the latest values, or those selected with the pointer or the arrow keys. */
export function Chart(props: ChartProps) {
  const { title, times, lines, format } = props;
  const [selected, select] = useState<number>();
  const [hidden, setHidden] = useState<Record<string, boolean>>({});
  const index = Math.min(selected ?? Infinity, times.length - 1);
  const time = times[index];
  // A capacity far above the other lines would flatten them, so it starts hidden.
  const highest = Math.max(0, ...lines.flatMap((line) => (line.tone === 'capacity' ? [] : line.values.map(Number))));
  const shown = (line: Line) => !(hidden[line.label] ?? (highest > 0 && Number(line.values.at(-1)) > 5 * highest));
  return (
    <figure class="card chart" aria-label={title}>
      <figcaption class="row">
        <strong class="spacer">{title}</strong>
        {time !== undefined && <span class="muted">{formatTime(new Date(time * 1000).toISOString())}</span>}
      </figcaption>
      <div class="chart-area">
        <ChartCanvas {...props} lines={lines.filter(shown)} index={index} onSelect={select} />
      </div>
      <div class="row chart-legend" aria-live={selected === undefined ? 'off' : 'polite'}>
        {lines.map((line) => {
          const value = line.values[index];
          return (
            <button key={line.label} type="button" class={`chart-${line.tone}`} aria-pressed={shown(line)} onClick={() => setHidden({ ...hidden, [line.label]: shown(line) })}>
              {line.label} <strong>{typeof value === 'number' ? format(value) : '–'}</strong>
            </button>
          );
        })}
      </div>
    </figure>
  );
}

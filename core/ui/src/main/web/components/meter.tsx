import type { Tone } from './badge';

/** A stacked bar. It is hidden from screen readers, so put the numbers next to it. */
export function Meter({ total, segments }: { total: number; segments: { value: number; tone: Tone }[] }) {
  return (
    <div class="meter" aria-hidden="true">
      {segments.map(({ value, tone }) => (
        <span class={`tone-${tone}`} style={{ width: `${total > 0 ? Math.min(100, (100 * value) / total) : 0}%` }} />
      ))}
    </div>
  );
}

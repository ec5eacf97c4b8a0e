import type { IconNode } from 'lucide';
import { h } from 'preact';

/** A decorative icon from the lucide package. */
export function Icon({ icon }: { icon: IconNode }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      {icon.map(([tag, attributes]) => h(tag, attributes as object))}
    </svg>
  );
}

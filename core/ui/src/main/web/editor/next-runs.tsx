import { Card, Time } from '../components';
import { formatTime } from '../format';

export function NextRuns({ slots }: { slots: string[] }) {
  return (
    <Card title="Next runs" actions={<small>{Intl.DateTimeFormat().resolvedOptions().timeZone}</small>}>
      {slots.length === 0 ? (
        <p class="muted">No upcoming runs.</p>
      ) : (
        <ol class="plain">
          {slots.map((slot) => (
            <li class="row">
              <span class="spacer">{formatTime(slot)}</span>
              <span class="muted">
                <Time iso={slot} />
              </span>
            </li>
          ))}
        </ol>
      )}
    </Card>
  );
}

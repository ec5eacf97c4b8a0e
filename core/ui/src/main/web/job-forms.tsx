/** The forms that start extra runs of a cron job. */
import { useState } from 'preact/hooks';
import { Refused, jobActions } from './api';
import type { Deed } from './pieces';

interface Props {
  name: string;
  deed: Deed;
}

function readParameters(text: string): Record<string, string> {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return Object.fromEntries(
    lines.map((line) => {
      const equals = line.indexOf('=');
      if (equals < 0) throw new Refused(400, `Write “${line}” as KEY=VALUE.`);
      return [line.slice(0, equals).trim(), line.slice(equals + 1)];
    }),
  );
}

export function ParametersForm({ name, deed }: Props) {
  const [text, setText] = useState('');
  const submit = (event: Event) => {
    event.preventDefault();
    deed.run('Run with parameters', async () => jobActions.runWith(name, readParameters(text)));
  };
  return (
    <details>
      <summary>Run with parameters</summary>
      <form onSubmit={submit}>
        <label for="parameters">Environment variables, one KEY=VALUE per line</label>
        <textarea id="parameters" rows={3} required spellcheck={false} value={text} onInput={(e) => setText(e.currentTarget.value)} />
        <button type="submit" disabled={deed.busy}>
          Start run
        </button>
      </form>
    </details>
  );
}

export function BackfillForm({ name, deed }: Props) {
  const [from, setFrom] = useState('');
  const [to, setTo] = useState('');
  const submit = (event: Event) => {
    event.preventDefault();
    deed.run('Backfill', () => jobActions.backfill(name, from, to));
  };
  return (
    <details>
      <summary>Backfill past runs</summary>
      <form class="row" onSubmit={submit}>
        <label for="first-day">First day</label>
        <input id="first-day" type="date" required value={from} onInput={(e) => setFrom(e.currentTarget.value)} />
        <label for="last-day">Last day</label>
        <input id="last-day" type="date" required value={to} onInput={(e) => setTo(e.currentTarget.value)} />
        <button type="submit" disabled={deed.busy}>
          Start backfill
        </button>
      </form>
    </details>
  );
}

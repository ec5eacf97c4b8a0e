/** The differences between two definitions, in the master's words. */
import { useEffect, useState } from 'preact/hooks';
import { Empty, Loading, Notice } from '../components';
import { apiPath, call, errorMessage } from '../data/http';
import type { Differences } from '../schema';
import { pretty } from './json';

interface Props {
  label: string;
  before: unknown;
  after: unknown;
  /** The master's list of changed fields, which includes those with hidden values. */
  changed?: string[];
}

const CLASSES: Record<string, string> = { '+': 'added', '-': 'removed' };

/** A line starts with its sign, which is indented for the lines of a text and the files of a directory. */
const classOf = (line: string): string | undefined => CLASSES[/^(?: {4})?([+-]) /.exec(line)?.[1] ?? ''];

export function Changes({ label, ...comparison }: Props) {
  const key = pretty(comparison);
  const [latest, setLatest] = useState<{ key: string; lines?: string[]; error?: string }>();
  useEffect(() => {
    let current = true;
    call<Differences>('POST', apiPath('differences'), comparison).then(
      ({ lines }) => current && setLatest({ key, lines }),
      (error: unknown) => current && setLatest({ key, error: errorMessage(error) }),
    );
    return () => {
      current = false;
    };
  }, [key]);
  if (latest?.key !== key) return <Loading />;
  if (!latest.lines) return <Notice tone="bad">{latest.error}</Notice>;
  if (latest.lines.length === 0) return <Empty>The definitions are identical.</Empty>;
  return (
    <pre class="code changes" role="group" aria-label={label} tabIndex={0}>
      {latest.lines.map((line) => (
        <span class={classOf(line)}>{line}</span>
      ))}
    </pre>
  );
}

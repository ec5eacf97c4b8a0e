/** The last lines of a task that has failed. */
import { useEffect, useState } from 'preact/hooks';
import { Card } from '../components';
import { ApiError, errorMessage } from '../data/http';
import { useRights } from '../data/rights';
import { localizeTimes, shortenIds } from '../format';
import { type Line, LogLine, parseLines } from '../logs/lines';
import { taskHref } from '../shell/links';
import { type Place, logPath, readChunk } from './api';

const TAIL_BYTES = 4_096;
const TAIL_LINES = 10;
const RETRY_MILLIS = 3_000;

interface Tail {
  stream: string;
  lines: Line[];
  error?: string;
}

async function readTail(place: Place, stream: string): Promise<Tail> {
  const path = logPath(place, stream);
  const { fileSize } = await readChunk(place, path, 0, 1);
  const lines = fileSize === 0 ? [] : parseLines(await readChunk(place, path, Math.max(0, fileSize - TAIL_BYTES), TAIL_BYTES));
  return { stream, lines: lines.slice(-TAIL_LINES) };
}

/** The end of stderr, or of stdout if stderr is empty. Undefined while it loads. */
export function useFailureTail(place: Place | undefined): Tail | undefined {
  const key = place && `${place.agentId} ${place.taskId} ${place.filePrefix}`;
  const [loaded, setLoaded] = useState<{ key?: string; tail: Tail }>();
  useEffect(() => {
    if (!place) return undefined;
    let current = true;
    const load = async () => {
      try {
        const stderr = await readTail(place, 'stderr');
        const tail = stderr.lines.length > 0 ? stderr : await readTail(place, 'stdout');
        if (current) setLoaded({ key, tail });
      } catch (error) {
        if (current) setLoaded({ key, tail: { stream: 'stderr', lines: [], error: errorMessage(error) } });
        if (!(error instanceof ApiError && error.status < 500)) setTimeout(() => current && void load(), RETRY_MILLIS);
      }
    };
    void load();
    return () => {
      current = false;
    };
  }, [key]);
  return loaded?.key === key ? loaded?.tail : undefined;
}

/** Leads the page of a workload after a failure. A task that was never launched has only a cause. */
export function LastFailure({ cause, frameworkId, taskId, agentId, filePrefix }: Partial<Place> & { cause?: string }) {
  const place = frameworkId && taskId && agentId ? { frameworkId, taskId, agentId, filePrefix } : undefined;
  const tail = useFailureTail(useRights().may('readFiles') ? place : undefined);
  return (
    <Card title="Failure" actions={place && <a href={taskHref({ ...place, id: place.taskId })}>Open failed task</a>}>
      {cause && <p>{localizeTimes(shortenIds(cause))}</p>}
      {tail?.lines.length === 0 && <p class="muted">{tail.error ?? 'The task wrote no output.'}</p>}
      {!!tail?.lines.length && (
        <>
          <small>Last lines of {tail.stream}</small>
          <div class="log wrap last-lines" tabIndex={0} data-testid="last-lines">
            {tail.lines.map((line) => (
              <LogLine key={line.offset} line={line} search="" />
            ))}
          </div>
        </>
      )}
    </Card>
  );
}

/** Searches the logs of all running and past tasks of a workload, on the master. */
import { useEffect, useState } from 'preact/hooks';
import { Notice, type Tab } from '../components';
import { type Query, apiPath, errorMessage, fetchOk, withQuery } from '../data/http';
import { formatBytes, plural, shortTaskId } from '../format';
import type { LogMatch, LogMatches } from '../schema';
import { href, setQuery, useRoute } from '../shell/router';
import { PERIODS } from '../tasks/history';
import { NO_TIME, formatLineTime, hasTimes } from './times';

/** The tab of a workload's page. */
export const logSearchTab = (scope: Query): Tab => ({
  id: 'search',
  title: 'Search output',
  needs: 'readFiles',
  render: () => <Search scope={scope} />,
});

function Search({ scope }: { scope: Query }) {
  const { grep = '', since = '', matchCase } = Object.fromEntries(useRoute().query);
  const [draft, setDraft] = useState(grep);
  const [submissions, setSubmissions] = useState(0);
  const path = withQuery(apiPath('logs'), { ...scope, pattern: grep, since, ignoreCase: !matchCase });
  const submit = (event: Event) => {
    event.preventDefault();
    setQuery({ grep: draft });
    setSubmissions(submissions + 1);
  };
  return (
    <div class="section">
      <form class="row" onSubmit={submit}>
        <input type="search" aria-label="Regular expression" placeholder="Regular expression" maxLength={500} value={draft} onInput={(event) => setDraft(event.currentTarget.value)} />
        <select aria-label="Period" value={since} onChange={(event) => setQuery({ since: event.currentTarget.value })}>
          {[...new Set([...PERIODS.keys(), since])].map((value) => (
            <option key={value} value={value}>
              {PERIODS.get(value) ?? `Since ${value}`}
            </option>
          ))}
        </select>
        <label class="log-option">
          <input type="checkbox" checked={!!matchCase} onChange={() => setQuery({ matchCase: !matchCase || undefined })} /> Match case
        </label>
        <button type="submit">Search all tasks</button>
      </form>
      {grep ? <Results key={`${submissions} ${path}`} path={path} /> : <p class="muted">Searches stdout and stderr of running and past tasks, also in the archive.</p>}
    </div>
  );
}

const millisOf = ({ time }: LogMatch): number => (time ? Date.parse(time) : 0);

/** Shows one response at a time. */
function Results({ path }: { path: string }) {
  const [cursor, setCursor] = useState<string>();
  const [{ page, error }, setResult] = useState<{ page?: LogMatches; error?: string }>({});
  useEffect(() => {
    const request = new AbortController();
    setResult({});
    fetchOk(withQuery(path, { cursor }), { signal: request.signal })
      .then(async (response) => setResult({ page: await response.json() }))
      .catch((failure: unknown) => request.signal.aborted || setResult({ error: errorMessage(failure) }));
    return () => request.abort();
  }, [cursor]);
  if (error) return <Notice tone="bad">{error}</Notice>;
  if (!page) return <p class="muted">Searching…</p>;
  const { matches, searchedBytes, warnings, stopped } = page;
  return (
    <>
      {stopped && (
        <Notice tone="warn">
          <div class="row">
            <p class="spacer">{`The search stopped at its limit on ${stopped.limit} in ${shortTaskId(stopped.taskId)}, with ${plural(stopped.tasksLeft, 'older task')} left.`}</p>
            <button type="button" onClick={() => setCursor(stopped.cursor)}>
              Continue
            </button>
          </div>
        </Notice>
      )}
      <small role="status">
        {`${plural(matches.length, 'match', 'matches')} in ${cursor ? 'the next ' : ''}${formatBytes(searchedBytes)}`}
        {warnings.length > 0 && ` · incomplete, see ${plural(warnings.length, 'warning')} below`}
      </small>
      {matches.length > 0 && (
        <div class="log wrap matches" role="log" aria-label="Matches" tabIndex={0}>
          {[...matches].sort((one, other) => millisOf(one) - millisOf(other)).map((match) => <Match match={match} />)}
        </div>
      )}
      {warnings.length > 0 && <Notice tone="warn">{warnings.map((warning) => <p key={warning}>{warning}</p>)}</Notice>}
    </>
  );
}

function Match({ match }: { match: LogMatch }) {
  const { frameworkId, agentId, taskId, file, line, time, precisionSeconds = 0 } = match;
  const view = hasTimes(file) ? { stream: file, times: true } : { tab: 'files', file };
  return (
    <div>
      <span class="log-note">
        {time ? formatLineTime(millisOf(match), precisionSeconds) : NO_TIME}{' '}
        <a href={href(['tasks', frameworkId, taskId], { agent: agentId, ...view })}>{shortTaskId(taskId)}</a> {file.replace(/.*\//, '')}{' '}
      </span>
      {line}
    </div>
  );
}

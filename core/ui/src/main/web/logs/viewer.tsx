import { Search } from 'lucide';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { ActionButton, Icon, Notice } from '../components';
import { useStore } from '../data/store';
import { formatBytes, formatNumber, plural } from '../format';
import { useQuery } from '../shell/router';
import { type Place, download, readChunk } from '../tasks/api';
import { LogLine, parseLines, searchPattern } from './lines';
import './logs.css';
import { LogReader, type LogState } from './reader';
import { LogTimes, hasTimes } from './times';

const END_MARGIN_PIXELS = 40;

function describe({ excerpt, fileSize, firstOffset, following, skipped }: LogState): string {
  if (fileSize === undefined) return 'Loading…';
  const parts = [
    following ? 'Following' : 'Paused',
    `${formatBytes(excerpt.bytes.length)} of ${formatBytes(fileSize)} loaded`,
    skipped && 'skipped ahead to keep up with the output',
    firstOffset > 0 && `the agent has deleted the first ${formatBytes(firstOffset)}`,
  ];
  return parts.filter(Boolean).join(' · ');
}

/** Filters the lines of all logs on the page. */
export function LogSearch() {
  const [search, setSearch] = useQuery('find');
  return (
    <div class="search-box">
      <Icon icon={Search} />
      <input
        type="search"
        aria-label="Search loaded lines"
        placeholder="Search loaded lines"
        maxLength={200}
        value={search}
        onInput={(event) => setSearch(event.currentTarget.value)}
      />
    </div>
  );
}

/** Shows the times in all logs on the page. */
export function TimesToggle() {
  const [shown, show] = useQuery('times');
  return (
    <label class="log-option">
      <input type="checkbox" checked={!!shown} onChange={() => show(shown ? undefined : 'true')} /> Timestamps
    </label>
  );
}

interface ViewerProps {
  place: Place;
  path: string;
  compact?: boolean;
  /** The file was chosen from a listing, so waiting will not make it readable. */
  listed?: boolean;
  children?: ComponentChildren;
}

/** Shows and follows one file of a sandbox. The children start the toolbar, which is shorter in a compact viewer. */
export function LogViewer({ place, path, compact, listed, children }: ViewerProps) {
  const timed = !!useQuery('times')[0] && hasTimes(path);
  const times = useMemo(() => new LogTimes(place, path), [place.taskId, place.agentId, path]);
  const wantsTimes = useRef(timed);
  wantsTimes.current = timed;
  const reader = useMemo(
    () =>
      new LogReader(async (offset, length) => {
        const chunk = await readChunk(place, path, offset, length);
        if (wantsTimes.current && chunk.bytes.length > 0) await times.refresh();
        return chunk;
      }, !listed),
    [times],
  );
  const [timesLoaded, setTimesLoaded] = useState(0);
  useLayoutEffect(() => {
    if (timed) times.refresh().then(() => setTimesLoaded((count) => count + 1), (error: unknown) => reader.fail(error));
  }, [times, timed]);
  const state = useStore(reader.state);
  const { excerpt, following, firstOffset, fileSize, error } = state;
  const [search] = useQuery('find');
  const [wrap, setWrap] = useState(true);
  const pane = useRef<HTMLDivElement>(null);
  const scrolledTo = useRef(0);
  const lines = useMemo(() => parseLines(excerpt), [excerpt]);
  const rows = useMemo(() => {
    const pattern = searchPattern(search);
    return lines
      .filter((line) => pattern.test(line.plain))
      .map((line) => <LogLine key={line.offset} line={line} search={search} time={timed ? times.label(line.end) : undefined} />);
  }, [lines, search, timed, timesLoaded]);

  useLayoutEffect(() => {
    void reader.start();
    return () => reader.stop();
  }, [reader]);
  useLayoutEffect(() => {
    if (!following) return;
    pane.current!.scrollTop = pane.current!.scrollHeight;
    scrolledTo.current = pane.current!.scrollTop;
  }, [rows, following, wrap]);

  const pauseIfScrolledUp = () => {
    const { scrollTop, scrollHeight, clientHeight } = pane.current!;
    if (following && scrollTop < Math.min(scrolledTo.current, scrollHeight - clientHeight) - END_MARGIN_PIXELS) reader.follow(false);
  };
  const loadEarlier = async () => {
    const top = pane.current?.firstElementChild;
    await reader.loadEarlier();
    requestAnimationFrame(() => top instanceof HTMLElement && pane.current?.scrollTo(0, top.offsetTop - pane.current.clientHeight / 2));
  };
  return (
    <div class="section">
      <div class="row">
        {children}
        {!compact && <LogSearch />}
        <span class="muted spacer">{search && `${formatNumber(rows.length)} of ${plural(lines.length, 'line')}`}</span>
        <label class="log-option">
          <input type="checkbox" checked={following} onChange={() => reader.follow(!following)} /> Follow
        </label>
        {!compact && (
          <label class="log-option">
            <input type="checkbox" checked={wrap} onChange={() => setWrap(!wrap)} /> Wrap
          </label>
        )}
        {!compact && hasTimes(path) && <TimesToggle />}
        <button type="button" disabled={excerpt.offset <= firstOffset} onClick={loadEarlier}>
          Load earlier
        </button>
        {!compact && <ActionButton label="Download" run={() => download(place, path)} />}
      </div>
      {error && (
        <Notice tone="warn">
          <span data-testid="log-status">{following ? `${error} Retrying…` : error}</span>
        </Notice>
      )}
      <div
        ref={pane}
        hidden={error !== undefined && fileSize === undefined}
        class={wrap ? 'log wrap' : 'log'}
        role="log"
        aria-live="off"
        aria-label={path}
        tabIndex={0}
        data-testid="tail"
        onScroll={pauseIfScrolledUp}
      >
        {rows}
        {rows.length === 0 && fileSize !== undefined && <p>{search ? 'No loaded line matches.' : 'This file is empty.'}</p>}
      </div>
      {!error && <small data-testid="log-status">{describe(state)}</small>}
    </div>
  );
}

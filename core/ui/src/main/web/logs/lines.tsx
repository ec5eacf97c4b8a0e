/** Renders log lines with their ANSI colors. All other escape sequences are dropped. */
import Anser from 'anser';
import { useMemo } from 'preact/hooks';
import { type Excerpt, splitLines } from './excerpt';

const STYLE = /\x1b\[[\d;]{0,64}m/g;
const RESET = /^\x1b\[0*[;m]/;
const ESCAPE = /(\x1b\[[\d;]{0,64}m)|\x1b(?:\[[0-?]*[ -/]*[@-~]?|\][^\x07\x1b]*|[ -/]*[0-~]?)|[\x00-\x08\n]/g;
const CARRIED_STYLES_MAX = 8;

export interface Line {
  offset: number;
  end: number;
  plain: string;
  /** Starts with the styles that earlier lines left active. */
  styled: string;
}

export function parseLines(excerpt: Excerpt): Line[] {
  let active: string[] = [];
  return splitLines(excerpt).map(({ offset, end, text }) => {
    // A progress bar redraws its line after a carriage return.
    const clean = text.replace(ESCAPE, '$1');
    const shown =
      clean
        .split('\r')
        .filter((part) => part.replace(STYLE, ''))
        .at(-1) ?? '';
    const styled = active.join('') + shown;
    for (const style of clean.match(STYLE) ?? []) active = RESET.test(style) ? [style] : [...active, style].slice(-CARRIED_STYLES_MAX);
    return { offset, end, styled, plain: shown.replace(STYLE, '') };
  });
}

export const searchPattern = (search: string): RegExp => new RegExp(`(${search.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')})`, 'i');

const highlight = (text: string, search: string) =>
  search ? text.split(searchPattern(search)).map((part, index) => (index % 2 ? <mark>{part}</mark> : part)) : text;

function colored(styled: string, search: string) {
  return Anser.ansiToJson(styled, { remove_empty: true }).map(({ content, fg, bg, decorations }) => {
    // Dark colors are lightened, because the log's own background is dark.
    const color = fg && (bg ? `rgb(${fg})` : `oklch(from rgb(${fg}) max(l, 0.72) min(c, 0.17) h)`);
    return (
      <span class={decorations.map((name) => `ansi-${name}`).join(' ')} style={{ color, background: bg && `rgb(${bg})` }}>
        {highlight(content, search)}
      </span>
    );
  });
}

export function LogLine({ line: { plain, styled }, search, time }: { line: Line; search: string; time?: string }) {
  return useMemo(
    () => (
      <div>
        {time && <span class="log-note">{time} </span>}
        {plain === styled ? highlight(plain, search) : colored(styled, search)}
      </div>
    ),
    [styled, search, time],
  );
}

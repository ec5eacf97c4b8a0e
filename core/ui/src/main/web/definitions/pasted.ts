/** Finds what copying from a web page or a chat leaves in a definition, as the CLI's PastedText does. */
import { InvalidText, type Span } from './syntax';

/** A Markdown fence, or a special space in the indentation or directly after a list's dash or a key's colon. */
const MARK = /^(?: *(```|~~~)|[ -]*(?:(["']?)[\w./<][\w./<-]*\2:)?([\u00A0\u2000-\u200B\u202F\u205F\u3000]))/gm;

/** Whether the text, unquoted, could be taken for one. */
export const looksPasted = (text: string): boolean => text.search(MARK) === 0;

/** Throws for the first one that is in a line up to `last` and outside the quoted and block values. */
export function checkPasted(text: string, values: Span[], last: number): void {
  for (const { 0: whole, 1: fence, 3: space, index } of text.matchAll(MARK)) {
    if (index > last) return;
    const to = index + whole.length;
    if (values.some((value) => value.from < to && to <= value.to)) continue;
    if (fence) throw new InvalidText({ from: index, to }, 'Found a Markdown fence. Remove the fence lines.');
    const code = space!.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
    throw new InvalidText({ from: to - 1, to }, `Found a ${space === '\u00A0' ? 'no-break' : 'special'} space (U+${code}). Use a plain space.`);
  }
}

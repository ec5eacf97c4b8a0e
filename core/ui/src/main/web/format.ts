/** Formats amounts, times and identifiers for display. Numbers in a column have a fixed count of decimals, so that they line up. */

const number = new Intl.NumberFormat('en', { maximumFractionDigits: 2 });
const rounded = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });
const fixed = (digits: number) => new Intl.NumberFormat('en', { minimumFractionDigits: digits, maximumFractionDigits: digits });
const [oneDecimal, twoDecimals, fourDecimals] = [fixed(1), fixed(2), fixed(4)];
const dateTime = new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' });

/** The amount of a scalar, or the number of elements in ranges such as "[1-9,20-20]" or in a set such as "{a,b}". */
export function amount(values: Record<string, number | string | undefined> | undefined, name: string): number {
  const value = values?.[name];
  if (typeof value !== 'string') return typeof value === 'number' ? value : 0;
  if (value.startsWith('{')) return value.match(/[^{},]+/g)?.length ?? 0;
  return [...value.matchAll(/(\d+)(?:-(\d+))?/g)].reduce((sum, [, from, to]) => sum + Number(to ?? from) - Number(from) + 1, 0);
}

export const formatNumber = (value: number): string => number.format(value);

export const formatPercent = (fraction: number): string => `${rounded.format(100 * fraction)}%`;

export const formatPercentCell = (fraction: number): string => `${oneDecimal.format(100 * fraction)}%`;

/** Hours, money, or any fractional number in a column. A dash stands for a value that was not measured. */
export function formatAmount(value: number | undefined): string {
  if (value === undefined) return '–';
  return value > 0 && value < 0.005 ? '< 0.01' : twoDecimals.format(value);
}

/** A machine's price per hour, which can be less than a cent. */
export const formatPrice = (value: number): string => fourDecimals.format(value);

export function formatBytes(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${rounded.format(bytes / 1024 ** power)} ${units[power]}`;
}

/** Memory and disk are given in MiB. */
export const formatResource = (name: string, value: number): string =>
  (name === 'mem' || name === 'disk') && value > 0 ? formatBytes(value * 2 ** 20) : formatNumber(value);

export const formatResourceCell = (name: string, value: number): string => (name === 'cpus' || name === 'gpus' ? formatAmount(value) : formatResource(name, value));

export function formatDuration(seconds: number): string {
  if (seconds < 10) return `${formatNumber(seconds)} s`;
  if (seconds < 60) return `${Math.floor(seconds)} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  return seconds < 86_400 ? `${rounded.format(seconds / 3600)} h` : `${rounded.format(seconds / 86_400)} d`;
}

/** In the browser's time zone. */
export const formatTime = (iso: string): string => (Number.isNaN(Date.parse(iso)) ? iso : dateTime.format(new Date(iso)));

export function relativeTime(iso: string, now: number): string {
  const seconds = Math.trunc((Date.parse(iso) - now) / 1000);
  if (seconds === 0) return 'now';
  return seconds > 0 ? `in ${formatDuration(seconds)}` : `${formatDuration(-seconds)} ago`;
}

export const plural = (count: number, word: string, words = `${word}s`): string => `${formatNumber(count)} ${count === 1 ? word : words}`;

/** Shortens the ID of a service's task as the command line does. */
export const shortTaskId = (id: string): string => id.replace(/\.instance-([^.]{8})[^.]*\._app\.\d+$/, '.$1');

/** Turns a constant such as TASK_GONE_BY_OPERATOR into words. */
export const humanize = (constant: string): string => constant.replace(/^TASK_/, '').replaceAll('_', ' ').toLowerCase();

/** Shortens the quoted agent and task IDs in a message to the forms that the command line accepts. */
export const shortenIds = (message = ''): string =>
  message.replace(/'[0-9a-f-]{36}-(A\d+)'/g, "'$1'").replace(/'([^'\s]+)'/g, (_, id: string) => `'${shortTaskId(id)}'`);

/** Rewrites the timestamps in a message in the browser's time zone. */
export const localizeTimes = (text: string): string => text.replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, formatTime);

/** Shortens the names of stored images in a text. */
export const shortImage = (text: string): string => text.replace(/(stored:sha256:[0-9a-f]{12})[0-9a-f]{52}/g, '$1');

export const shortBundleId = (id: string): string => id.slice(0, 'sha256:'.length + 12);

export const withArticle = (noun: string): string => `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;

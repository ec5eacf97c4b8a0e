/** The routes of one task and its sandbox. */
import { ApiError, withQuery } from '../data/http';
import { request } from '../data/identity';
import { saveFile } from '../data/save-file';
import { shortTaskId } from '../format';

const TIMEOUT_MILLIS = 15_000;
const DOWNLOAD_BYTES_MAX = 2 ** 30;
const DOWNLOAD_PART_BYTES = 2 ** 22;
/** More than this is requested as a stream. */
const CHUNK_BYTES = 2 ** 18;

/** The tar file of a task's declared outputs. */
const OUTPUTS_FILE = '.moorage-outputs.tar';

/** Identifies a sandbox. The agent tells apart the launches of one task ID. */
export interface Place {
  frameworkId: string;
  taskId: string;
  agentId: string;
  /** Precedes the names of the logs of one index, in a batch job with reuse. */
  filePrefix?: string;
}

export const logPath = ({ filePrefix = '' }: Place, stream: string): string => filePrefix + stream;

export interface Chunk {
  /** Greater than the requested offset if the agent has trimmed the start of the file. */
  offset: number;
  bytes: Uint8Array<ArrayBuffer>;
  fileSize: number;
}

export const taskPath = (frameworkId: string, taskId: string): string =>
  `/moorage/v1/tasks/${encodeURIComponent(frameworkId)}/${encodeURIComponent(taskId)}`;

export const sandboxPath = (route: 'file' | 'files', { frameworkId, taskId, agentId }: Place, path: string): string =>
  withQuery(`${taskPath(frameworkId, taskId)}/${route}`, { path, agent: agentId });

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export async function readChunk(place: Place, path: string, offset: number, length: number): Promise<Chunk> {
  const response = await request(withQuery(sandboxPath('file', place, path), { offset, length, stream: length > CHUNK_BYTES ? 'true' : undefined }), {
    signal: AbortSignal.timeout(TIMEOUT_MILLIS * Math.max(1, Math.ceil(length / CHUNK_BYTES))),
  });
  if (!response.ok) throw new ApiError(response.status, await response.json().catch(() => ({})));
  const header = (name: string) => Number(response.headers.get(name));
  return { offset: header('x-moor-offset'), fileSize: header('x-moor-size'), bytes: new Uint8Array(await response.arrayBuffer()) };
}

/** Saves a file up to its present size. A plain link would not carry the access token. */
export async function download(place: Place, path: string, name = baseName(path)): Promise<void> {
  const { offset: first, fileSize } = await readChunk(place, path, 0, 1);
  if (fileSize - first > DOWNLOAD_BYTES_MAX) throw new Error('The console downloads files of up to 1 GiB. Copy this file with moor files.');
  const parts: Blob[] = [];
  for (let next = first; next < fileSize;) {
    const { offset, bytes } = await readChunk(place, path, next, Math.min(fileSize - next, DOWNLOAD_PART_BYTES));
    if (bytes.length === 0 || offset !== next) throw new Error('The file was truncated during the download. Try again.');
    parts.push(new Blob([bytes]));
    next += bytes.length;
  }
  saveFile(name, parts);
}

export const downloadOutputs = (place: Place): Promise<void> => download(place, OUTPUTS_FILE, `${shortTaskId(place.taskId)}-outputs.tar`);

/** A task that has written none of its declared outputs has no archive. Other errors are left to the download. */
export const hasOutputs = (place: Place): Promise<boolean> =>
  readChunk(place, OUTPUTS_FILE, 0, 1).then(
    () => true,
    (error: unknown) => !(error instanceof ApiError && error.status === 404),
  );

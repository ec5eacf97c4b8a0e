import { call } from '../data/http';

export const batchPath = (id: string): string => `/moorage/v1/batch/${encodeURIComponent(id)}`;

export const STORED_PATH = '/moorage/v1/batch/_stored';

export const storedPath = (id: string): string => `${STORED_PATH}/${encodeURIComponent(id)}`;

export const retry = (id: string, tasks: { failed: true } | { indices: string } | { from: string }) =>
  call('POST', `${batchPath(id)}/retry`, tasks);

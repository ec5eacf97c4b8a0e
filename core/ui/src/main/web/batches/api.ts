import { call } from '../data/http';

export const batchPath = (id: string): string => `/moorage/v1/batch/${encodeURIComponent(id)}`;

export const retry = (id: string, tasks: { failed: true } | { indices: string } | { from: string }) =>
  call('POST', `${batchPath(id)}/retry`, tasks);

import { lazy } from '../components';

export type { GraphNode } from './graph';
export * from './timeline';

export const Graph = lazy(() => import('./graph').then((module) => module.Graph));

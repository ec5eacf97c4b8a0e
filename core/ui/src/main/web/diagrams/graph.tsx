/** A dependency graph, laid out from left to right. Its nodes are links. */
import dagre from '@dagrejs/dagre';
import { useMemo } from 'preact/hooks';
import { StatusBadge, statusTone } from '../components';
import './diagrams.css';

const NODE = { width: 184, height: 60 };
/** Layout time grows much faster than the number of edges. */
const EDGES_MAX = 500;

export interface GraphNode {
  name: string;
  href: string;
  status: string;
  detail?: string;
  current?: boolean;
  /** A parent without a condition must succeed. */
  parents: { name: string; condition?: string }[];
}

interface Point {
  x: number;
  y: number;
}

function layOut(nodes: GraphNode[]) {
  const graph = new dagre.graphlib.Graph().setGraph({ rankdir: 'LR', nodesep: 20, ranksep: 56, marginx: 4, marginy: 4 });
  // Positions serve as IDs, because dagre keeps IDs in plain objects, where "constructor" is taken.
  const ids = new Map(nodes.map(({ name }, index) => [name, String(index)]));
  const edges = nodes.flatMap(({ parents }, index) =>
    parents.map(({ name, condition }) => ({ v: ids.get(name)!, w: String(index), condition })),
  );
  const shown = edges.slice(0, EDGES_MAX);
  ids.forEach((id) => graph.setNode(id, { ...NODE }));
  shown.forEach(({ v, w, condition }) => graph.setEdge(v, w, condition ? { width: 56, height: 16, labelpos: 'c' } : {}));
  dagre.layout(graph);
  const { width, height } = graph.graph();
  return {
    width,
    height,
    truncated: edges.length > EDGES_MAX,
    centers: nodes.map((_, index) => graph.node(String(index)) as Point),
    edges: shown.map(({ v, w, condition }) => {
      const { points, x, y } = graph.edge(v, w) as Point & { points: Point[] };
      const side = (id: string, sign: number) => ({ x: graph.node(id).x + (sign * NODE.width) / 2, y: graph.node(id).y });
      const bends = condition || points.length > 3 ? points.slice(1, -1) : [];
      return { condition, x, y, path: curve([side(v, 1), ...bends, side(w, -1)]) };
    }),
  };
}

function curve(points: Point[]): string {
  const segment = ({ x, y }: Point, from?: Point) =>
    from ? `C${(from.x + x) / 2},${from.y} ${(from.x + x) / 2},${y} ${x},${y}` : `M${x},${y}`;
  return points.map((point, index) => segment(point, points[index - 1])).join('');
}

export function Graph({ nodes }: { nodes: GraphNode[] }) {
  const structure = JSON.stringify(nodes.map(({ name, parents }) => [name, parents]));
  const { width, height, centers, edges, truncated } = useMemo(() => layOut(nodes), [structure]);
  return (
    <figure class="card graph" aria-label="Dependency graph">
      {truncated && <p class="muted">Only the first {EDGES_MAX} dependencies are drawn.</p>}
      <div>
        <svg width={width} height={height} aria-hidden="true">
          <marker id="arrow" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="5" markerHeight="5">
            <polygon points="0,0 8,4 0,8" />
          </marker>
          {edges.map(({ path, condition, x, y }) => (
            <>
              <path d={path} marker-end="url(#arrow)" stroke-dasharray={condition && '4 4'} />
              {condition && (
                <text x={x} y={y}>
                  {condition}
                </text>
              )}
            </>
          ))}
        </svg>
        {nodes.map((node, index) => (
          <a
            key={node.name}
            href={node.href}
            class={`tone-${statusTone(node.status)}`}
            aria-current={node.current && 'page'}
            title={[node.name, ...node.parents.map(({ name, condition = 'on success' }) => `after ${name} (${condition})`)].join('\n')}
            style={{ left: `${centers[index]!.x}px`, top: `${centers[index]!.y}px`, width: `${NODE.width}px`, height: `${NODE.height}px` }}
          >
            <strong>{node.name}</strong> <StatusBadge status={node.status} /> <span class="muted">{node.detail}</span>
          </a>
        ))}
      </div>
    </figure>
  );
}

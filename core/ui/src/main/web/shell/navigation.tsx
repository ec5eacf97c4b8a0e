import {
  Activity,
  Blocks,
  Box,
  Boxes,
  CalendarClock,
  ChartColumn,
  Globe,
  HardDrive,
  type IconNode,
  KeyRound,
  Layers,
  LayoutDashboard,
  PanelTop,
  Plug,
  Rocket,
  Scale,
  Server,
  TriangleAlert,
  Users,
} from 'lucide';
import { Icon } from '../components';
import { totalCount, useSummary } from '../data/summary';
import { formatNumber } from '../format';
import { useCatalog } from '../workloads/catalog';
import { href, useRoute } from './router';

/** An entry with a heading starts a group. */
const AREAS: { area: string; title: string; icon: IconNode; heading?: string }[] = [
  { area: 'cluster', title: 'Overview', icon: LayoutDashboard },
  { area: 'problems', title: 'Problems', icon: TriangleAlert },
  { area: 'events', title: 'Events', icon: Activity },
  { area: 'usage', title: 'Usage', icon: ChartColumn },
  { area: 'services', title: 'Services', icon: Globe, heading: 'Work' },
  { area: 'deployments', title: 'Deployments', icon: Rocket },
  { area: 'jobs', title: 'Jobs', icon: CalendarClock },
  { area: 'batches', title: 'Batches', icon: Layers },
  { area: 'workloads', title: 'Workloads', icon: Boxes },
  { area: 'tasks', title: 'Tasks', icon: Box },
  { area: 'agents', title: 'Agents', icon: Server, heading: 'Cluster' },
  { area: 'roles', title: 'Roles', icon: Users },
  { area: 'shares', title: 'Shares', icon: Scale },
  { area: 'frameworks', title: 'Frameworks', icon: Blocks },
  { area: 'volumes', title: 'Volumes', icon: HardDrive },
  { area: 'secrets', title: 'Secrets', icon: KeyRound },
  { area: 'plugins', title: 'Plugins', icon: Plug },
];

export const areaTitle = (name: string | undefined): string => AREAS.find(({ area }) => area === name)?.title ?? 'Console';

function ProblemCount() {
  const problems = useSummary().data?.problems;
  const count = totalCount(problems);
  return count > 0 ? <span class={`count tone-${problems?.critical ? 'bad' : 'warn'}`}>{formatNumber(count)}</span> : null;
}

export function Navigation() {
  const [first, id] = useRoute().parts;
  const current = first === 'pods' ? 'services' : first;
  return (
    <nav aria-label="Pages">
      {AREAS.map(({ area, title, icon, heading }) => (
        <>
          {heading && <small>{heading}</small>}
          <a href={href([area])} aria-current={area === current ? 'page' : undefined}>
            <Icon icon={icon} />
            <span class="spacer">{title}</span>
            {area === 'problems' && <ProblemCount />}
          </a>
        </>
      ))}
      {useCatalog().data?.pages.map(({ plugin, title }) => (
        <a key={plugin} href={href(['plugin', plugin])} aria-current={current === 'plugin' && id === plugin ? 'page' : undefined}>
          <Icon icon={PanelTop} />
          {title}
        </a>
      ))}
    </nav>
  );
}

import {
  Activity,
  Blocks,
  BookOpen,
  Box,
  Boxes,
  CalendarClock,
  ChartColumn,
  ChevronDown,
  ChevronRight,
  Cloud,
  Cpu,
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
  ShieldCheck,
  TriangleAlert,
  Users,
} from 'lucide';
import { useState } from 'preact/hooks';
import { Icon } from '../components';
import { type UserRights, useRights } from '../data/rights';
import { totalCount, useSummary } from '../data/summary';
import { formatNumber } from '../format';
import { useCatalog, useHasPools } from '../workloads/catalog';
import { useAreasInUse } from './areas-in-use';
import { href, useRoute } from './router';

interface Area {
  area: string;
  title: string;
  icon: IconNode;
  /** The plugin that provides the page. */
  plugin?: string;
  /** Whether the page has anything that the user may view. */
  shown?: (rights: UserRights, hasPools: boolean) => boolean;
}

const ofKind = (kind: string) => (rights: UserRights) => rights.viewsKind(kind);
const ofRoles = (rights: UserRights) => rights.may('viewRoles');
const ofCluster = (rights: UserRights) => rights.clusterWide;

const GENERAL: Area[] = [
  { area: 'cluster', title: 'Overview', icon: LayoutDashboard },
  { area: 'problems', title: 'Problems', icon: TriangleAlert },
  { area: 'events', title: 'Events', icon: Activity },
  { area: 'usage', title: 'Usage', icon: ChartColumn },
  { area: 'manual', title: 'Manual', icon: BookOpen },
];

const WORK: Area[] = [
  { area: 'services', title: 'Services', icon: Globe, shown: ofKind('service') },
  { area: 'deployments', title: 'Deployments', icon: Rocket, shown: ofKind('service') },
  { area: 'jobs', title: 'Cron jobs', icon: CalendarClock, shown: ofKind('cron') },
  { area: 'batches', title: 'Batch and workflows', icon: Layers, shown: ofKind('batch') },
  { area: 'engines', title: 'Engines', icon: Cpu, shown: ofKind('engine') },
  { area: 'workloads', title: 'All workloads', icon: Boxes },
  { area: 'tasks', title: 'Tasks', icon: Box },
];

const CLUSTER: Area[] = [
  { area: 'agents', title: 'Agents', icon: Server, shown: ofCluster },
  { area: 'pools', title: 'Node pools', icon: Cloud, shown: (_, hasPools) => hasPools },
  { area: 'roles', title: 'Roles', icon: Users, shown: ofRoles },
  { area: 'shares', title: 'Shares', icon: Scale, shown: ofRoles },
  { area: 'frameworks', title: 'Frameworks', icon: Blocks },
  { area: 'volumes', title: 'Volumes', icon: HardDrive, shown: ofRoles },
  { area: 'secrets', title: 'Secrets', icon: KeyRound, shown: ofRoles },
  { area: 'rules', title: 'Rules', icon: ShieldCheck, shown: (rights) => rights.may('manageRules') },
  { area: 'plugins', title: 'Plugins', icon: Plug, shown: ofCluster },
];

export const areaTitle = (name: string | undefined): string => [...GENERAL, ...WORK, ...CLUSTER].find(({ area }) => area === name)?.title ?? 'Console';

function currentArea(first?: string, second?: string): string | undefined {
  if (first === 'workloads' && second === 'engine') return 'engines';
  return first === 'pods' ? 'services' : first === 'stored' ? 'batches' : first;
}

function ProblemCount() {
  const problems = useSummary().data?.problems;
  const count = totalCount(problems);
  return count > 0 ? <span class={`count tone-${problems?.critical ? 'bad' : 'warn'}`}>{formatNumber(count)}</span> : null;
}

export function Navigation() {
  const [first, id] = useRoute().parts;
  const rights = useRights();
  const hasPools = useHasPools();
  const inUse = useAreasInUse();
  const [expanded, setExpanded] = useState(false);
  const pluginPages = useCatalog().data?.pages.map(({ plugin, title }): Area => ({ area: 'plugin', plugin, title, icon: PanelTop })) ?? [];
  const cluster = [...CLUSTER, ...pluginPages];
  const allowed = ({ shown }: Area) => shown?.(rights, hasPools) ?? true;
  const isCurrent = ({ area, plugin }: Area) => area === currentArea(first, id) && (!plugin || plugin === id);
  const link = (entry: Area) => {
    const target = href(entry.plugin ? [entry.area, entry.plugin] : [entry.area]);
    return (
      <a key={target} href={target} aria-current={isCurrent(entry) ? 'page' : undefined}>
        <Icon icon={entry.icon} />
        <span class="spacer">{entry.title}</span>
        {entry.area === 'problems' && <ProblemCount />}
      </a>
    );
  };
  const group = (areas: Area[], heading?: string) => {
    const links = areas.filter((entry) => allowed(entry) && inUse(entry.area)).map(link);
    return links.length > 0 && [heading && <small>{heading}</small>, links];
  };
  const unused = [...GENERAL, ...WORK, ...cluster].filter((entry) => allowed(entry) && !inUse(entry.area));
  return (
    <nav aria-label="Pages">
      {group(GENERAL)}
      {group(WORK, 'Work')}
      {group(cluster, 'Cluster')}
      {unused.length > 0 && (
        <button type="button" aria-expanded={expanded} onClick={() => setExpanded(!expanded)}>
          <Icon icon={expanded ? ChevronDown : ChevronRight} />
          More
        </button>
      )}
      {unused.filter((entry) => expanded || isCurrent(entry)).map(link)}
    </nav>
  );
}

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
  Package,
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
import { type Kind, type KindList, knownKinds, useCatalog, useKinds } from '../workloads/kinds';
import { useAreasInUse } from './areas-in-use';
import { href, useRoute } from './router';

interface Area {
  /** The parts of its address, joined by slashes. */
  area: string;
  title: string;
  icon: IconNode;
  /** Whether the page has anything that the user may view. */
  shown?: (rights: UserRights) => boolean;
}

const ICONS: Record<Kind['purpose'], IconNode> = { COMPOSITE: Package, SERVING: Globe, SCHEDULED: CalendarClock, FINITE: Layers, OTHER: Cpu, INFRASTRUCTURE: Cloud };

const ofRoles = (rights: UserRights) => rights.may('viewRoles');
const ofCluster = (rights: UserRights) => rights.clusterWide;

const GENERAL: Area[] = [
  { area: 'cluster', title: 'Overview', icon: LayoutDashboard },
  { area: 'problems', title: 'Problems', icon: TriangleAlert },
  { area: 'events', title: 'Events', icon: Activity },
  { area: 'usage', title: 'Usage', icon: ChartColumn },
  { area: 'manual', title: 'Manual', icon: BookOpen },
];

const DEPLOYMENTS: Area = { area: 'deployments', title: 'Deployments', icon: Rocket };

const WORK: Area[] = [
  { area: 'workloads', title: 'All workloads', icon: Boxes },
  { area: 'tasks', title: 'Tasks', icon: Box },
];

const CLUSTER: Area[] = [
  { area: 'agents', title: 'Agents', icon: Server, shown: ofCluster },
  { area: 'roles', title: 'Roles', icon: Users, shown: ofRoles },
  { area: 'shares', title: 'Shares', icon: Scale, shown: ofRoles },
  { area: 'frameworks', title: 'Frameworks', icon: Blocks },
  { area: 'volumes', title: 'Volumes', icon: HardDrive, shown: ofRoles },
  { area: 'secrets', title: 'Secrets', icon: KeyRound, shown: ofRoles },
  { area: 'rules', title: 'Rules', icon: ShieldCheck, shown: (rights) => rights.may('manageRules') },
  { area: 'plugins', title: 'Plugins', icon: Plug, shown: ofCluster },
];

const listArea = ({ route, title, purpose }: Kind): Area => ({ area: route.join('/'), title, icon: ICONS[purpose] });

export const areaTitle = (name: string | undefined): string =>
  [...GENERAL, DEPLOYMENTS, ...WORK, ...CLUSTER, ...knownKinds().map(listArea)].find(({ area }) => area === name)?.title ?? 'Console';

function currentArea(lists: KindList[], [first, second]: string[]): string | undefined {
  if (first === 'plugin') return `${first}/${second}`;
  const kind = first === 'workloads' ? second : knownKinds().find(({ route }) => route.join() === first)?.kind;
  return lists.find(({ kinds }) => kinds.includes(kind ?? ''))?.route.join('/') ?? first;
}

function ProblemCount() {
  const problems = useSummary().data?.problems;
  const count = totalCount(problems);
  return count > 0 ? <span class={`count tone-${problems?.critical ? 'bad' : 'warn'}`}>{formatNumber(count)}</span> : null;
}

export function Navigation() {
  const { lists } = useKinds();
  const current = currentArea(lists, useRoute().parts);
  const rights = useRights();
  const inUse = useAreasInUse();
  const [expanded, setExpanded] = useState(false);
  const pluginPages = useCatalog().data?.pages.map(({ plugin, title }): Area => ({ area: `plugin/${plugin}`, title, icon: PanelTop })) ?? [];
  const listsFor = (...purposes: Kind['purpose'][]) => lists.filter(({ purpose }) => purposes.includes(purpose)).map(listArea);
  const serving = listsFor('SERVING');
  const work = [...listsFor('COMPOSITE'), ...serving, ...(serving.length > 0 ? [DEPLOYMENTS] : []), ...listsFor('SCHEDULED', 'FINITE', 'OTHER'), ...WORK];
  const cluster = [...CLUSTER.slice(0, 1), ...listsFor('INFRASTRUCTURE'), ...CLUSTER.slice(1), ...pluginPages];
  const allowed = ({ shown }: Area) => shown?.(rights) ?? true;
  const isCurrent = ({ area }: Area) => area === current;
  const link = (entry: Area) => {
    const target = href(entry.area.split('/'));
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
  const unused = [...GENERAL, ...work, ...cluster].filter((entry) => allowed(entry) && !inUse(entry.area));
  return (
    <nav aria-label="Pages">
      {group(GENERAL)}
      {group(work, 'Work')}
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

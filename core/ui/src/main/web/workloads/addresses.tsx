/** How other tasks and outside clients reach a workload. */
import { Card, CopyButton, ExternalLink, type Fact, Facts } from '../components';
import { useData } from '../data/use-data';
import { Ingress, type ProxyRoutes } from './ingress';

interface Published {
  hostName?: string;
  visibleTo: string[];
  ports: { name: string; stablePorts: number[] }[];
}

interface Discovery extends ProxyRoutes {
  published: Published;
  /** Where the running proxies serve the app. */
  urls?: string[];
  /** The service ports that the running proxies open. */
  openPorts: number[];
  /** Present if the launch policy closes the app's ports. */
  protection?: { ownNetwork?: boolean; metricsPorts: string[]; monitoringRoles: string[]; monitoringAddresses: string[] };
}

/** The name in tasks leads nowhere without a stable port or an own network, so such a service shows its Mesos-DNS name instead. */
function nameOf({ protection, published: { hostName, ports } }: Discovery, dnsName: string): Fact {
  return hostName && (protection?.ownNetwork || ports.some(({ stablePorts }) => stablePorts.length > 0))
    ? ['Name in tasks', [hostName, <CopyButton text={hostName} />]]
    : ['DNS name', dnsName];
}

function inCluster({ visibleTo, ports }: Published, role: string): Fact[] {
  const stable = ports.filter(({ stablePorts }) => stablePorts.length > 0);
  const roles = new Set([role.split('/')[0], ...visibleTo]);
  return [
    ['Ports in tasks', stable.map(({ name, stablePorts }) => stablePorts.join(' or ') + (name && ` (${name})`)).join('; ')],
    ['Visible to', visibleTo.includes('*') ? 'All roles' : `${roles.size > 1 ? 'Roles' : 'Role'} ${[...roles].join(', ')}`],
  ];
}

function access({ protection }: Discovery): Fact[] {
  if (!protection) return [];
  const clients = [...protection.monitoringRoles.map((role) => `Role ${role}`), ...protection.monitoringAddresses];
  return [
    ['Ports', 'Protected from other tenants'],
    ['Other ports', protection.ownNetwork ? 'TCP open by name, UDP closed' : ''],
    ['Monitoring', protection.metricsPorts.length > 0 ? clients.join(', ') || 'Not admitted by the launch policy' : ''],
  ];
}

export function Addresses({ path, dnsName, role }: { path: string; dnsName: string; role: string }) {
  // Addresses rarely change, and the response lists every instance.
  const { data } = useData<Discovery>(path, { intervalMillis: 30_000 });
  if (!data) return null;
  const lists = data.ports.flatMap(({ allowed }) => (allowed ? [allowed.join(', ')] : []));
  const hosts = new Set(data.ports.flatMap((port) => port.routes?.map((route) => route.host) ?? port.hosts));
  return (
    <>
      <Card title="Addresses">
        <div class="columns definition">
          <Facts items={[nameOf(data, dnsName), ...(data.published.ports.length > 0 ? inCluster(data.published, role) : []), ...access(data)]} />
          <Facts
            items={[
              ['Public URLs', data.urls?.map((url) => <div key={url}><ExternalLink url={url} /></div>)],
              ['Proxy ports', data.openPorts.join(', ')],
              ['Proxy host names', [...hosts].join(', ')],
              ['Proxy address lists', [...new Set(lists)].join('; ')],
            ]}
          />
        </div>
      </Card>
      <Ingress service={data} />
    </>
  );
}

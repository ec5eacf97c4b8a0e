/** The routes and certificates of a workload at the proxy. */
import { Badge, type Column, Loaded, Notice, Section, Table, Time, useNow } from '../components';
import { apiPath, withQuery } from '../data/http';
import { useData } from '../data/use-data';
import type { AcmeStatus, CertificateList, HostCertificate } from '../schema';
import { href } from '../shell/router';

interface Route {
  host: string;
  path: string;
  strip: string;
  tlsSecret: string;
  redirect: boolean;
}

export interface ProxyRoutes {
  id: string;
  /** A port has `routes` only if its host names alone do not describe them. */
  ports: { hosts: string[]; routes?: Route[]; allowed?: string[] }[];
  routeConflicts?: string[];
  labelWarnings?: string[];
  pathLabelsIgnored?: boolean;
  /** Whether masters with an ACME service order a certificate for one of the host names. */
  automaticHosts?: boolean;
}

const ACME_TONES = { pending: 'warn', valid: 'good', failing: 'bad', expiring: 'bad' } as const;
const EXPIRES_SOON_MILLIS = 14 * 24 * 3_600_000;

const ROUTE_COLUMNS: Column<Route>[] = [
  { id: 'host', title: 'Host name', cell: (route) => <strong>{route.host}</strong> },
  { id: 'path', title: 'Path', cell: ({ path }) => (path ? <code>{path}</code> : 'All paths') },
  { id: 'strip', title: 'Removed prefix', cell: ({ strip }) => strip && <code>{strip}</code> },
  { id: 'redirect', title: 'HTTP', value: (route) => (!route.redirect ? 'Served' : route.tlsSecret ? 'Redirects to HTTPS' : 'Served until it has a certificate') },
];

function Status({ certificate: { problem, denial, acme, expiresAt = '' } }: { certificate: HostCertificate }) {
  const soon = Date.parse(expiresAt) - useNow() < EXPIRES_SOON_MILLIS;
  if (acme && !denial) return <Badge tone={ACME_TONES[acme.state]}>{acme.state}</Badge>;
  if (problem || denial) return <Badge tone="bad">{problem ? 'rejected' : 'key denied'}</Badge>;
  return <Badge tone={soon ? 'warn' : 'good'}>{soon ? 'expires soon' : 'valid'}</Badge>;
}

const CERTIFICATE_COLUMNS: Column<HostCertificate>[] = [
  { id: 'host', title: 'Host name', cell: (one) => <strong>{one.host}</strong> },
  { id: 'status', title: 'Certificate', cell: (one) => <Status certificate={one} /> },
  { id: 'secret', title: 'Secret', cell: (one) => (one.acme ? `Automatic${one.acme.host === one.host ? '' : `, ${one.acme.host}`}` : <a href={href(['secrets'], { q: one.secret })}>{one.secret}</a>) },
  { id: 'subject', title: 'Subject', cell: (one) => [one.subject, one.serial && <small>Serial {one.serial}</small>] },
  { id: 'expiresAt', title: 'Expires', cell: (one) => <Time iso={one.expiresAt} /> },
];

function Certificates({ id }: { id: string }) {
  return (
    <Loaded result={useData<CertificateList>(withQuery(apiPath('certificates'), { app: id }), { intervalMillis: 10_000 })}>
      {({ certificates }) => (
        <>
          <Table title="Certificates" columns={CERTIFICATE_COLUMNS} rows={certificates} rowKey={(one) => one.host} />
          {certificates.map(({ host, acme }) => acme && acme.state !== 'valid' && (
            <Notice key={host} tone={ACME_TONES[acme.state]}>
              {acme.message}
            </Notice>
          ))}
          {certificates.map(({ host, problem, denial, acme }) => ((problem && !acme) || denial) && (
            <Notice key={host} tone="bad">
              {problem ?? `A request for the key of '${host}' failed: ${denial}`} A proxy keeps the certificate that it has, if any.
            </Notice>
          ))}
        </>
      )}
    </Loaded>
  );
}

/** Renders nothing for a service whose host names say it all. */
export function Ingress({ service }: { service: ProxyRoutes }) {
  const { id, ports, routeConflicts = [], labelWarnings = [], pathLabelsIgnored } = service;
  const acme = useData<AcmeStatus>(service.automaticHosts ? apiPath('acme') : undefined, { intervalMillis: 60_000 }).data;
  const automatic = service.automaticHosts && acme && (acme.enabled || acme.certificates.length > 0);
  const routes = ports.some((port) => port.routes)
    ? ports.flatMap((port) => port.routes ?? port.hosts.map((host) => ({ host, path: '', strip: '', tlsSecret: '', redirect: false })))
    : [];
  if (routes.length === 0 && routeConflicts.length + labelWarnings.length === 0 && !pathLabelsIgnored && !automatic) return null;
  return (
    <Section title="Ingress">
      {routeConflicts.map((message) => (
        <Notice key={message} tone="bad">
          {message}
        </Notice>
      ))}
      {labelWarnings.map((message) => (
        <Notice key={message} tone="warn">
          {message}
        </Notice>
      ))}
      {pathLabelsIgnored && (
        <Notice tone="warn">
          The path labels have no effect until you add the label <code>MOORAGE_PATH_ROUTING=true</code>.
        </Notice>
      )}
      {routes.length > 0 && <Table title="Routes" columns={ROUTE_COLUMNS} rows={routes} rowKey={(route) => routes.indexOf(route)} />}
      {(automatic || routes.some((route) => route.tlsSecret)) && <Certificates id={id} />}
    </Section>
  );
}

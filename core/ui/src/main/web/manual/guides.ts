/** The console's links into the manual. TenantConsoleTest follows every route in this file. */
import type { Problem } from '../schema';
import { findKind } from '../workloads/kinds';

export const ALERTS_GUIDE = '#/manual/operate/monitoring?section=alerts';
export const RECLAIM_GUIDE = '#/manual/operate/reclaim';

const BY_TYPE: Record<Problem['type'], string> = {
  crashing: '#/manual/workloads/troubleshooting?section=a-service-keeps-crashing',
  unhealthy: '#/manual/workloads/troubleshooting?section=a-service-is-unhealthy',
  stuck: '#/manual/workloads/troubleshooting?section=a-deployment-is-stuck',
  failed: '#/manual/workloads/troubleshooting?section=a-job-failed',
  skipped: '#/manual/workloads/cron?section=missed-runs',
  unschedulable: '#/manual/workloads/troubleshooting?section=work-is-waiting',
  agent: '#/manual/workloads/troubleshooting?section=an-agent-is-unreachable',
  clock: '#/manual/operate/setup?section=clocks-time-zones-and-certificates',
  certificate: '#/manual/workloads/networking?section=automatic-certificates',
  ingress: '#/manual/operate/access?section=renewed-tokens',
  disk: '#/manual/operate/agents?section=disk-pressure',
  volume: '#/manual/workloads/storage',
  data: '#/manual/workloads/tasks?section=tags-and-undeclared-data',
  notification: '#/manual/workloads/notifications',
  master: '#/manual/operate/recovery',
  restore: '#/manual/operate/recovery?section=the-hold',
  backup: '#/manual/operate/recovery?section=back-up',
  storage: '#/manual/operate/history?section=the-store',
  plugin: '#/manual/operate/monitoring?section=mooragepluginfailed',
  framework: '#/manual/operate/monitoring?section=moorageframeworkdisconnected',
};

export function guideFor({ type, subject }: Problem): string {
  if (type === 'master' && subject.type === 'cluster') return '#/manual/operate/setup?section=zookeeper';
  if (type === 'agent' && subject.type === 'cluster') return '#/manual/operate/setup?section=add-hosts';
  if (type === 'plugin' && subject.type === 'agent') return '#/manual/operate/monitoring?section=moorageagentpluginfailed';
  if (type === 'notification' && subject.type === 'cluster') return ALERTS_GUIDE;
  const { guide, purpose } = findKind(subject.kind) ?? {};
  if (type === 'failed' && purpose === 'SERVING' && !guide) return BY_TYPE.stuck;
  // Placement and notifications work alike for all kinds that run tasks.
  if (guide && (purpose === 'INFRASTRUCTURE' || (type !== 'unschedulable' && type !== 'notification'))) return `#/manual/${guide}`;
  return BY_TYPE[type];
}

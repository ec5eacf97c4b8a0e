/** What the master allows the user. The console only hides the rest; the master enforces it. */
import type { ClusterRights, FrameworkRights, PluginRights, Rights, RoleRights, TaskRights } from '../schema';
import { type Query, apiPath, withQuery } from './http';
import { accessToken } from './identity';
import { useData } from './use-data';

/** The rights on kinds change while plugins start, so they are polled more often than those on one subject. */
export const useIdentity = (subject?: Query) =>
  useData<Rights>(withQuery(apiPath('access', 'rights'), subject), { intervalMillis: subject ? 30_000 : 5_000 });

/** Until the rights are known, a user with a token is offered nothing. If they cannot be read, everything is offered. */
function useDecision(subject?: Query): (decide: (rights: Rights) => boolean | undefined) => boolean {
  const { data, loading } = useIdentity(subject);
  return (decide) => (data ? !!decide(data) : !(loading && accessToken()));
}

export function useRights() {
  const allowed = useDecision();
  const among = (list: keyof PluginRights) => (name: string) => allowed(({ plugins }) => plugins[list]?.includes(name) ?? true);
  return {
    may: (right: keyof ClusterRights) => allowed(({ cluster }) => cluster[right]),
    /** False for a token that is confined to roles. */
    clusterWide: allowed(({ roles }) => roles.length === 0),
    viewsKind: among('viewKinds'),
    changesKind: among('changeKinds'),
    usesPlugin: among('use'),
    managesPlugin: among('manage'),
    managesAllPlugins: allowed(({ plugins }) => !plugins.manage),
  };
}

export type UserRights = ReturnType<typeof useRights>;

export function useRoleRights(role: string) {
  const allowed = useDecision({ role });
  return (right: keyof RoleRights) => allowed((rights) => rights.role?.[right]);
}

export function useFrameworkRights(framework: string) {
  const allowed = useDecision({ framework });
  return (right: keyof FrameworkRights) => allowed((rights) => rights.framework?.[right]);
}

export function useTaskRights(framework: string, task: string) {
  const allowed = useDecision({ framework, task });
  return (right: keyof TaskRights) => allowed((rights) => rights.task?.[right]);
}

import { Card, Facts, Notice } from '../components';
import { apiPath } from '../data/http';
import { useData } from '../data/use-data';
import type { Mesh } from '../schema';

/** An agent's paths to the other members of the mesh. Shows nothing for an agent that is not a member. */
export function MeshCard({ agentId }: { agentId: string }) {
  const member = useData<Mesh>(`${apiPath('mesh')}?agent=${encodeURIComponent(agentId)}`).data?.members[0];
  if (!member) return null;
  return (
    <Card title="Mesh">
      {member.problems.map((problem) => (
        <Notice tone="warn">{problem}</Notice>
      ))}
      <Facts
        items={[
          ['Address', member.address],
          ['Paths', member.implementation ? `${member.direct} direct, ${member.relayed} relayed` : 'Unknown'],
          ['Relay for others', member.relay ? 'Yes' : 'No'],
          ['WireGuard', member.implementation],
          ['Public key', member.publicKey],
        ]}
      />
    </Card>
  );
}

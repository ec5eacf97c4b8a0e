package io.moorage.registry;

import io.moorage.api.ClusterId;
import io.moorage.registry.RegistryConfig.Member;
import java.util.List;
import java.util.Optional;

/**
 * The Raft group as one member knows it.
 *
 * @param members the voting members; excludes {@code self} before it is added and after it is removed
 */
public record GroupView(ClusterId clusterId, long term, Member self, List<Member> members, Optional<Member> leader) {
    public GroupView {
        members = List.copyOf(members);
    }
}

package io.moorage.server.agent;

import io.moorage.agent.daemon.AgentSettings;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.ZooKeeperLookup;
import io.moorage.zookeeper.ZooKeeperAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Where an agent looks for its masters: at listed addresses, or in ZooKeeper. */
public record AgentMasters(List<MasterAddress> listed, Optional<AgentSettings.Lookup> lookup) {
    public AgentMasters {
        listed = List.copyOf(listed);
    }

    public AgentMasters(List<MasterAddress> listed) {
        this(listed, Optional.empty());
    }

    /** Parses the value of {@code --master}. */
    static AgentMasters parse(String text, Duration sessionTimeout) {
        return ZooKeeperAddress.matches(text)
                ? new AgentMasters(
                        List.of(),
                        Optional.of(new AgentSettings.Lookup(ZooKeeperLookup.parse(text, "--master"), sessionTimeout)))
                : new AgentMasters(MasterAddress.parseAll(text, "--master"));
    }

    /** Returns the servers to which the agent connects first: the masters or ZooKeeper. */
    List<MasterAddress> servers() {
        return lookup.map(found -> MasterAddress.parseAll(found.address().servers(), "--master"))
                .orElse(listed);
    }

    boolean isEmpty() {
        return listed.isEmpty() && lookup.isEmpty();
    }

    @Override
    public String toString() {
        return lookup.map(found -> "the leader in " + found.address())
                .orElseGet(() -> listed.stream().map(MasterAddress::toString).collect(Collectors.joining(", ")));
    }
}

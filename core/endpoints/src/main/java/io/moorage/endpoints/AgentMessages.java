package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.DrainConfig;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.wire.Message;
import io.moorage.wire.OfferMessages;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An agent as its master and it itself describe it. */
public final class AgentMessages {
    /** What every agent can do, by Mesos' names. */
    public static final List<String> CAPABILITIES = List.of(
            "MULTI_ROLE",
            "HIERARCHICAL_ROLE",
            "RESERVATION_REFINEMENT",
            "RESIZE_VOLUME",
            "AGENT_OPERATION_FEEDBACK",
            "AGENT_DRAINING",
            "TASK_RESOURCE_LIMITS");

    private static final ResourceMessages.Form BARE = new ResourceMessages.Form(Optional.empty(), true);

    private AgentMessages() {}

    /** With the resources that it is configured with, whatever operations have made of them. */
    public static Message info(Optional<AgentId> id, AgentInfo info) {
        return newMessage("AgentInfo")
                .set("hostname", info.hostname())
                .set("port", (long) info.port())
                .set("resources", ResourceMessages.write(info.resources().configured(), BARE))
                .set("attributes", ResourceMessages.attributes(info.attributes()))
                .set("id", id.map(given -> StatusMessages.id("AgentID", given)))
                .set("domain", info.domain().map(OfferMessages::domain))
                .build();
    }

    public static Message drain(DrainConfig drain) {
        return newMessage("DrainConfig")
                .set("max_grace_period", drain.maxGracePeriod().map(AgentMessages::duration))
                .set("mark_gone", drain.markGone())
                .build();
    }

    /** Returns the reserved resources by role. */
    public static SortedMap<Role, Resources> reserved(Resources resources) {
        var reserved = new TreeMap<Role, Resources>(Role.BY_TREE);
        for (var resource : resources.special()) {
            resource.kind()
                    .reservation()
                    .ifPresent(owner -> reserved.merge(owner.role(), Resources.of(List.of(resource)), Resources::plus));
        }
        return reserved;
    }

    private static Message duration(Duration time) {
        return newMessage("DurationInfo").set("nanoseconds", time.toNanos()).build();
    }
}

package io.moorage.master.mesos.operator;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.endpoints.AgentMessages;
import io.moorage.endpoints.ClassicJson;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.DrainInfo;
import io.moorage.wire.Message;
import io.moorage.wire.OfferMessages;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.scheduler.MasterFacts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Agents as Mesos' older endpoints tell of them.
 *
 * <p>Unlike in Mesos, the resources of {@code recovered_agents} are unreserved, as the agent first registered them.
 */
final class AgentPages {

    private final ClassicJson out;

    AgentPages(ClassicJson out) {
        this.out = out;
    }

    /** In short, without its braces. */
    void summary(Cluster.Agent agent) throws IOException {
        var info = agent.live().info();
        out.text("id", agent.id())
                .text("hostname", info.hostname())
                .whole("port", info.port())
                .values("attributes", info.attributes());
        if (info.domain().isPresent()) {
            out.message("domain", OfferMessages.domain(info.domain().get()));
        }
        out.text("pid", agent.pid())
                .time("registered_time", agent.admitted().since())
                .resources("resources", agent.total())
                .resources("used_resources", agent.live().used())
                .resources("offered_resources", agent.offered())
                .object("reserved_resources", () -> reserved(agent.reserved()))
                .resources("unreserved_resources", agent.total().unreserved())
                .flag("active", agent.active())
                .flag("deactivated", agent.admitted().deactivatedAt().isPresent())
                .text("version", MasterFacts.MESOS_VERSION)
                .texts("capabilities", AgentMessages.CAPABILITIES);
        if (agent.reregistered().isPresent()) {
            out.time("reregistered_time", agent.reregistered());
        }
        drain(agent.admitted().drain());
    }

    private void reserved(SortedMap<Role, Resources> reserved) throws IOException {
        for (var role : reserved.entrySet()) {
            out.resources(role.getKey().value(), role.getValue());
        }
    }

    private void drain(Optional<DrainInfo> drain) throws IOException {
        if (drain.isPresent()) {
            out.message("drain_info", OperatorMessages.drain(drain.get()))
                    .time("estimated_drain_start_time_seconds", drain.get().since());
        }
    }

    /** With each resource in full. */
    void full(Cluster.Agent agent) throws IOException {
        out.object(() -> {
            summary(agent);
            out.object("reserved_resources_full", () -> {
                for (var role : agent.reserved().entrySet()) {
                    messages(role.getKey().value(), ResourceMessages.shown(role.getValue(), Optional.empty()));
                }
            });
            var unreserved = agent.total().unreserved();
            messages("unreserved_resources_full", ResourceMessages.shown(unreserved, Optional.empty()));
            messages("used_resources_full", OperatorMessages.held(agent.usedByRole()));
            messages("offered_resources_full", OperatorMessages.held(agent.offeredByRole()));
        });
    }

    private void messages(String name, List<Message> resources) throws IOException {
        out.list(name, resources, out::message);
    }

    /** One that this leader waits for. */
    void awaited(AdmittedAgent agent) throws IOException {
        out.object(() -> out.text("id", agent.id().value()).text("hostname", agent.hostname()));
    }
}

package io.moorage.cli.roles;

import io.moorage.api.Reservation;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.cli.agents.AgentResources;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.codec.ResourceText;
import io.moorage.protocol.api.VolumeApi;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sets resources of an agent apart for a role, or undoes that. */
public abstract class ReserveVerb extends AskingVerb {
    @Parameters(index = "0", paramLabel = "AGENT", description = "agent ID, ID suffix (A1) or hostname")
    private String agent = "";

    @Parameters(
            index = "1",
            paramLabel = "ROLE",
            description = "role of the reservation; its descendants can also use it")
    private String role = "";

    @Parameters(index = "2", paramLabel = "RESOURCES", description = "such as 'cpus:2;mem:1024;disk:500'")
    private String resources = "";

    ReserveVerb(Invocation invocation) {
        super(invocation);
    }

    /** As the API calls it. */
    abstract String order();

    /** The resources as the API wants them. */
    abstract Resources chosen(AgentResources has, Role ofRole, Resources amounts);

    abstract String done(Resources resources, String id);

    @Override
    protected ExitCode run() {
        var ofRole = parsed(() -> new Role(role));
        var amounts = parsed(() -> ResourceText.resources(resources));
        var agents = new Agents(master());
        String id = agents.find(agent);
        var has = new AgentResources(agents, id);
        var chosen = chosen(has, ofRole, amounts);
        answer(has.convert(this instanceof Reserve ? VolumeApi.RESERVE : VolumeApi.UNRESERVE, chosen)
                .json());
        say(done(chosen, id));
        warn(ofRole);
        return ExitCode.OK;
    }

    /** Says what else follows for the role; nothing unless there is something. */
    void warn(Role ofRole) {}

    <T> T parsed(Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor %s'.".formatted(order()),
                    String.valueOf(malformed.getMessage()),
                    "moor %s AGENT ROLE 'cpus:2;mem:1024'".formatted(order()));
        }
    }

    @Command(name = "reserve", description = "Reserve an agent's resources for a role.")
    public static final class Reserve extends ReserveVerb {
        public Reserve(Invocation invocation) {
            super(invocation);
        }

        @Override
        String order() {
            return "reserve";
        }

        @Override
        Resources chosen(AgentResources has, Role ofRole, Resources amounts) {
            return parsed(() -> amounts.reserve(Reservation.dynamic(ofRole, Optional.empty())));
        }

        @Override
        String done(Resources resources, String id) {
            return "Agent '%s' has reserved %s.".formatted(id, resources);
        }

        /** What is reserved counts against the limits of the role and of those above it, and is not refused for them, as in Mesos. */
        @Override
        void warn(Role ofRole) {
            for (var quota :
                    Json.elements(master().get("/moorage/v1/quota").json().path("quotas"))) {
                var owner = quota.path("role").asText();
                if (!ofRole.within(new Role(owner))) {
                    continue;
                }
                quota.path("limits").propertyStream().forEach(limit -> {
                    double consumed =
                            quota.path("consumed").path(limit.getKey()).asDouble();
                    if (consumed > limit.getValue().asDouble()) {
                        say(
                                "Role '%s' is now over its limit: %s %s reserved or allocated, with a limit of %s. The role will be offered no more of this resource beyond its reservations."
                                        .formatted(
                                                owner,
                                                QuotaVerb.plain(consumed),
                                                limit.getKey(),
                                                QuotaVerb.plain(limit.getValue().asDouble())));
                    }
                });
            }
        }
    }

    @Command(
            name = "unreserve",
            description = "Release reserved resources to their previous role or the unreserved pool.")
    public static final class Unreserve extends ReserveVerb {
        public Unreserve(Invocation invocation) {
            super(invocation);
        }

        @Override
        String order() {
            return "unreserve";
        }

        @Override
        Resources chosen(AgentResources has, Role ofRole, Resources amounts) {
            return has.reserved(ofRole.value(), amounts);
        }

        @Override
        String done(Resources resources, String id) {
            var given = resources.unreserve();
            return given.special().isEmpty()
                    ? "Agent '%s' has unreserved %s.".formatted(id, given)
                    : "Agent '%s' has restored the previous reservation: %s.".formatted(id, given);
        }
    }
}

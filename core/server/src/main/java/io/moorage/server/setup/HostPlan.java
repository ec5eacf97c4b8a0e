package io.moorage.server.setup;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.server.master.MasterVerb;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.setup.host.DataMount;
import io.moorage.server.setup.host.HostService;
import io.moorage.server.setup.host.Installation;
import io.moorage.server.setup.host.SystemdUnit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The checked plans of all services that one command sets up.
 *
 * @param master this host's master, even if the command does not change it
 */
record HostPlan(List<ServiceSetup> services, Optional<MasterSetup> master, Installation installation, boolean systemd) {
    static HostPlan of(SetupOptions options, Invocation invocation) throws IOException, InterruptedException {
        var layout = options.layout();
        var invitations = new EnumMap<HostService, Invitation>(HostService.class);
        options.tokens.stream().map(Invitation::parse).forEach(one -> invitations.put(one.service(), one));
        var present = Stream.of(HostService.values())
                .filter(service -> ServiceSetup.isPresent(service, layout))
                .toList();
        var chosen = EnumSet.copyOf(Stream.of(options.services, List.copyOf(invitations.keySet()), present)
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(List.of(HostService.values())));
        options.check(chosen);
        checkTokens(invitations, chosen, present);
        Function<HostService, Optional<Invitation>> invitation =
                service -> Optional.ofNullable(invitations.get(service));
        var master = chosen.contains(HostService.master)
                        || (present.contains(HostService.master)
                                && !invitations.keySet().containsAll(chosen))
                ? Optional.of(new MasterSetup(options, invocation, invitation.apply(HostService.master)))
                : Optional.<MasterSetup>empty();
        if (chosen.contains(HostService.master)) {
            master.orElseThrow().requireSharedStore();
        }
        if (!options.invited.isEmpty() && !chosen.contains(HostService.master)) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor setup'.",
                    "Only a master can invite other hosts.",
                    "Run 'moor setup --invite SERVICE' on a master's host.");
        }
        var installation = Installation.ofThisProcess();
        boolean systemd = layout.isSystem() && SystemdUnit.systemdRuns();
        var services = new ArrayList<ServiceSetup>();
        for (var service : chosen) {
            ServiceSetup setup = switch (service) {
                case master -> master.orElseThrow();
                case agent -> new AgentSetup(options, invocation, invitation.apply(service), master);
                case ingress -> new IngressSetup(options, invocation, invitation.apply(service), master);
            };
            if (service == HostService.agent
                    && options.mesh
                    && present.contains(HostService.ingress)
                    && !chosen.contains(HostService.ingress)) {
                setup.warnings.add(IngressSetup.JOINED_BEFORE_MESH);
            }
            var command = setup.command();
            ConfigFile.check(command, layout.config(service), setup.config.text());
            if (command.getCommand() instanceof MasterVerb verb) {
                verb.checkWithoutFiles();
            }
            if (systemd) {
                new SystemdUnit(service).file(installation, setup.arguments()).ifPresent(setup.otherFiles::add);
                if (service == HostService.agent) {
                    DataMount.dropIn(setup.data()).ifPresent(setup.otherFiles::add);
                }
            }
            services.add(setup);
        }
        return new HostPlan(List.copyOf(services), master, installation, systemd);
    }

    /** Without this check, a master with an agent's token would start a cluster of its own. */
    private static void checkTokens(
            Map<HostService, Invitation> invitations, Set<HostService> chosen, List<HostService> present) {
        boolean createsCluster = chosen.contains(HostService.master)
                && !present.contains(HostService.master)
                && !invitations.containsKey(HostService.master);
        var remedy = "Run 'moor setup --invite SERVICE' on a master's host, and copy the line for each service.";
        if (!chosen.containsAll(invitations.keySet()) || (createsCluster && !invitations.isEmpty())) {
            throw FailedException.usage(
                    "Invalid value for --join.",
                    "The tokens are for %s, but the services are %s.".formatted(invitations.keySet(), chosen),
                    remedy);
        }
        if (createsCluster && !present.isEmpty()) {
            throw FailedException.refused(
                    "Cannot start a new cluster on this host.",
                    "Its %s already belongs to a cluster.".formatted(present.getFirst()),
                    remedy);
        }
        if (invitations.values().stream()
                        .map(one -> one.cluster().fingerprint())
                        .distinct()
                        .count()
                > 1) {
            throw FailedException.usage("Invalid value for --join.", "The tokens are from different clusters.", remedy);
        }
    }

    boolean hasAgent() {
        return services.stream().anyMatch(AgentSetup.class::isInstance);
    }
}

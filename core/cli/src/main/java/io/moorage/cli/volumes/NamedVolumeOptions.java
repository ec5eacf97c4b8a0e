package io.moorage.cli.volumes;

import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.volumes.named.NamedVolumeClient;
import io.moorage.cli.volumes.named.NamedVolumeCommands;
import io.moorage.protocol.api.NamedVolumeApi.VolumeCreateRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeRecoverRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of {@code moor volume} that only named volumes have. */
final class NamedVolumeOptions {
    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "the role of a named volume (default: the token's only role, or *)")
    Optional<String> role = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "NAME[@SNAPSHOT]",
            description = "for create: copy a snapshot of this volume, by default the newest")
    Optional<String> from = Optional.empty();

    @Option(
            names = {"--to", "--on"},
            paramLabel = "AGENT",
            description = "for create, move and recover: the agent (default: one that suits the workloads)")
    Optional<String> agent = Optional.empty();

    @Option(
            names = "--snapshot",
            paramLabel = "ID",
            description = "for recover: the snapshot (default: the newest intact one)")
    private Optional<String> snapshot = Optional.empty();

    @Option(names = "--empty", description = "for recover: start without data")
    private boolean empty;

    @Option(
            names = "--copy-on",
            paramLabel = "AGENT",
            description = "for recover: go back to the copy that this agent has kept")
    private Optional<String> copyOn = Optional.empty();

    @Option(
            names = "--force",
            description =
                    "for recover: replace data that is still available; its agent keeps a copy. For destroy: even if it is lost or unreachable")
    boolean force;

    @Option(
            names = {"--no-wait", "--detach"},
            description = "do not wait for the result")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "maximum time to wait; the work continues afterwards (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = 3_600;

    NamedVolumeCommands commands(AskingVerb verb, String name) {
        return new NamedVolumeCommands(verb, new NamedVolumeClient(verb.master(), name, role), timeLimit());
    }

    /** Returns how long to wait for the result, or empty for not at all. */
    Optional<Duration> timeLimit() {
        return noWait ? Optional.empty() : Optional.of(Duration.ofSeconds(timeoutSeconds));
    }

    VolumeCreateRequest createRequest(Optional<Long> sizeMib) {
        var parts = from.map(text -> List.of(text.split("@", 2))).orElse(List.of());
        return new VolumeCreateRequest(
                sizeMib, parts.stream().findFirst(), parts.stream().skip(1).findFirst(), agent);
    }

    VolumeRecoverRequest recoverRequest() {
        return new VolumeRecoverRequest(snapshot, Optional.of(empty), copyOn, agent, Optional.of(force));
    }

    /** Returns why a flag does not apply. Ignoring one could make 'destroy --snapshot ID' destroy the volume. */
    Optional<String> misuse(String action) {
        if (!action.equals("recover") && (snapshot.isPresent() || empty || copyOn.isPresent())) {
            return Optional.of("--snapshot, --empty and --copy-on apply only to 'recover NAME'.");
        }
        if (force && !List.of("recover", "destroy").contains(action)) {
            return Optional.of("--force applies only to 'recover NAME' and 'destroy NAME'.");
        }
        if (from.isPresent() && !action.equals("create")) {
            return Optional.of("--from applies only to 'create NAME'.");
        }
        return agent.filter(any -> !List.of("create", "move", "recover").contains(action))
                .map(any -> "--to and --on apply only to 'create NAME', 'move' and 'recover'.");
    }
}

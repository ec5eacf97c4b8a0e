package io.moorage.cli.volumes;

import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.command.LossConfirmation;
import io.moorage.cli.volumes.named.NamedVolumeClient;
import io.moorage.cli.volumes.named.NamedVolumeCommands;
import io.moorage.protocol.api.NamedVolumeApi.VolumeCreateRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeDeleteRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeRecoverRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeUndoRequest;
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
            description =
                    "for create: copy a snapshot of this volume, by default the newest; an environment can copy its team's")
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
            description = "for recover, restore and delete: the copy that this agent has kept")
    private Optional<String> copyOn = Optional.empty();

    @Option(names = "--generation", paramLabel = "N", description = "with --copy-on: the generation of that copy")
    private Optional<Long> generation = Optional.empty();

    @Option(names = "--as", paramLabel = "NAME", description = "for restore: the name that the volume gets")
    private Optional<String> newName = Optional.empty();

    @Option(names = "--yes", description = "for recover and destroy: " + LossConfirmation.YES)
    boolean yes;

    @Option(
            names = "--force",
            description = "for recover: replace data that is still available; its agent keeps a copy. Implies --yes")
    boolean force;

    @Option(
            names = {"--no-wait", "--detach"},
            description = "do not wait for the result")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "maximum time to wait; the work continues afterwards (default: ${DEFAULT-VALUE}s)")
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

    VolumeRecoverRequest recoverRequest(Optional<List<String>> lose) {
        return new VolumeRecoverRequest(
                snapshot, Optional.of(empty), copyOn, generation, agent, Optional.of(force), lose);
    }

    VolumeUndoRequest restoreRequest() {
        return new VolumeUndoRequest(newName, copyOn, generation);
    }

    VolumeDeleteRequest deleteRequest() {
        return new VolumeDeleteRequest(copyOn, generation);
    }

    /** Returns whether a flag rules out a persistent volume. */
    boolean selectNamed() {
        return role.isPresent() || newName.isPresent() || copyOn.isPresent() || generation.isPresent();
    }

    /** Returns why a flag does not apply. Ignoring one could make 'destroy --snapshot ID' destroy the volume. */
    Optional<String> misuse(String action) {
        if (!action.equals("recover") && (snapshot.isPresent() || empty)) {
            return Optional.of("--snapshot and --empty apply only to 'recover NAME'.");
        }
        if ((copyOn.isPresent() || generation.isPresent())
                && !List.of("recover", "restore", "delete").contains(action)) {
            return Optional.of(
                    "--copy-on and --generation apply only to 'recover NAME', 'restore NAME' and 'delete NAME'.");
        }
        if (newName.isPresent() && !action.equals("restore")) {
            return Optional.of("--as applies only to 'restore NAME'.");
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

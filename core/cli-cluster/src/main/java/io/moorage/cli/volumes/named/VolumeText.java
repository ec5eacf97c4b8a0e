package io.moorage.cli.volumes.named;

import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeDetail;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.SnapshotRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeProblem;
import io.moorage.protocol.api.NamedVolumeApi.VolumeProtection;
import io.moorage.protocol.api.NamedVolumeApi.VolumeUser;
import io.moorage.workload.format.Units;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Formats named volumes for the terminal. */
public record VolumeText(Instant now) {
    /** As restic prints it. */
    private static final int SHORT_ID_LENGTH = 8;

    public Table table(List<NamedVolumeRow> volumes) {
        var table = new Table("NAME", "ROLE", "STATE", "HOST", "USED", "SIZE", "SNAPSHOT", "WORKLOADS", "PROBLEMS");
        // A name can belong to several destroyed volumes.
        volumes.forEach(volume -> table.row(
                volume.keptUntil().isPresent() ? "%s (%s)".formatted(volume.name(), volume.id()) : volume.name(),
                volume.role(),
                volume.status(),
                volume.hostname().orElse(""),
                volume.usedBytes().map(VolumeText::bytes).orElse(""),
                Words.mebibytes((double) volume.sizeMib()),
                volume.newestSnapshot()
                        .map(snapshot -> Words.relative(snapshot.at(), now))
                        .orElse("none"),
                workloads(volume),
                volume.problems().stream().map(VolumeProblem::kind).collect(Collectors.joining(", "))));
        return table;
    }

    String describe(NamedVolumeDetail detail) {
        var volume = detail.volume();
        var text = new StringBuilder("Volume '%s' of role '%s'\n".formatted(volume.name(), volume.role()));
        BiConsumer<String, String> line = (label, value) -> text.append("  %-11s %s\n".formatted(label, value));
        line.accept("ID", "%s, generation %d".formatted(volume.id(), volume.generation()));
        line.accept(
                "State",
                volume.status()
                        + volume.activity().map("; "::concat).orElse("")
                        + volume.keptUntil()
                                .map(at -> "; kept until " + time(at))
                                .orElse(""));
        volume.move()
                .ifPresent(move -> line.accept(
                        "Move",
                        "started %s; %s sent"
                                .formatted(Words.relative(move.startedAt(), now), bytes(move.sentBytes()))));
        volume.agentId()
                .ifPresent(id -> line.accept(
                        "Agent", "%s (%s)".formatted(volume.hostname().orElse(""), id)));
        line.accept(
                "Size",
                Words.mebibytes((double) volume.sizeMib())
                        + volume.usedBytes()
                                .map(used -> ", %s; %s used"
                                        .formatted(volume.sizeEnforced() ? "enforced" : "not enforced", bytes(used)))
                                .orElse(""));
        line.accept("Workloads", volume.workloads().isEmpty() ? "none" : workloads(volume));
        if (!volume.formerWorkloads().isEmpty()) {
            line.accept(
                    "Formerly",
                    volume.formerWorkloads().stream().map(VolumeUser::id).collect(Collectors.joining(", ")));
        }
        line.accept("Writers", volume.writers());
        line.accept("Snapshots", "%d stored; %s".formatted(detail.snapshots().size(), schedule(volume.settings())));
        line.accept("Newest", volume.newestSnapshot().map(this::snapshot).orElse("none"));
        line.accept("Recovery", recovery(volume.settings()));
        detail.keptCopies()
                .forEach(copy -> line.accept(
                        "Kept copy",
                        "generation %d on %s, %s, since %s: --copy-on %s --generation %d"
                                .formatted(
                                        copy.generation(),
                                        copy.hostname(),
                                        bytes(copy.usedBytes()),
                                        time(copy.since()),
                                        copy.agentId(),
                                        copy.generation())));
        volume.problems()
                .forEach(problem -> text.append('\n').append(problem(problem)).append('\n'));
        var events = new Table("WHEN", "EVENT");
        detail.events().forEach(event -> events.row(Words.relative(event.at(), now), event.message()));
        return (events.isEmpty() ? text.toString() : text + "\n" + events).stripTrailing();
    }

    String snapshots(List<SnapshotRow> snapshots) {
        var table = new Table("SNAPSHOT", "TAKEN", "AGE", "TYPE", "SIZE", "FROZEN", "VERIFIED");
        snapshots.forEach(snapshot -> table.row(
                shortId(snapshot),
                time(snapshot.at()),
                Words.relative(snapshot.at(), now),
                snapshot.automatic() ? "automatic" : "requested",
                bytes(snapshot.bytes()),
                Words.duration(snapshot.frozenSeconds()),
                snapshot.damaged()
                        ? "DAMAGED"
                        : snapshot.verifiedAt()
                                .map(at -> Words.relative(at, now))
                                .orElse("not yet")));
        return table.isEmpty() ? "No snapshots." : table.toString().stripTrailing();
    }

    String snapshot(SnapshotRow snapshot) {
        return "snapshot %s, taken %s (%s)"
                .formatted(shortId(snapshot), Words.relative(snapshot.at(), now), time(snapshot.at()));
    }

    static String problem(VolumeProblem problem) {
        return problem.title() + ". " + problem.message();
    }

    static String shortId(SnapshotRow snapshot) {
        return snapshot.id()
                .substring(0, Math.min(SHORT_ID_LENGTH, snapshot.id().length()));
    }

    static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    public static String bytes(long bytes) {
        return Words.mebibytes(Math.ceil(bytes * 10.0 / (1 << 20)) / 10);
    }

    private static String schedule(VolumeProtection settings) {
        return "%s, keeping %d; %s%s"
                .formatted(
                        settings.snapshotEverySeconds().isZero()
                                ? "only on request"
                                : "every " + Units.text(settings.snapshotEverySeconds()),
                        settings.snapshotsKept(),
                        settings.freezeMaxSeconds().isZero()
                                ? "no freeze"
                                : "freeze of at most " + Units.text(settings.freezeMaxSeconds()),
                        settings.hooks() ? "; with hooks" : "");
    }

    private static String recovery(VolumeProtection settings) {
        return (settings.leaseSeconds().isZero()
                        ? "manual"
                        : "automatic; tasks stop after %s without contact with a master"
                                .formatted(Units.text(settings.leaseSeconds())))
                + (settings.emptyIfLost() ? "; empty if there is no snapshot" : "");
    }

    private static String workloads(NamedVolumeRow volume) {
        return volume.workloads().stream().map(VolumeUser::id).collect(Collectors.joining(", "));
    }
}

package io.moorage.cli.volumes.named;

import io.moorage.cli.command.Verb;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeDetail;
import io.moorage.protocol.api.NamedVolumeApi.VolumeEvent;
import io.moorage.protocol.api.NamedVolumeApi.VolumeRecoverRequest;
import java.util.Optional;

/**
 * Prints the steps of a recovery. If the user has named no source, a failed restore does not end it: the master verifies the
 * snapshots, and goes on to the next one if that one is damaged.
 */
final class RecoveryProgress {
    private final Verb verb;
    private final boolean masterChooses;
    private long lastEvent;

    RecoveryProgress(Verb verb, VolumeRecoverRequest request, long lastEvent) {
        this.verb = verb;
        this.lastEvent = lastEvent;
        masterChooses = request.snapshot().isEmpty()
                && request.copyOn().isEmpty()
                && !request.empty().orElse(false);
    }

    /** Prints the new events, and returns the one that fails the command. */
    Optional<VolumeEvent> follow(NamedVolumeDetail detail) {
        var news = detail.events().stream()
                .filter(event -> event.number() > lastEvent && event.kind().matches("RECOVERED|RESTORE_FAILED|LOST"))
                .toList();
        if (news.isEmpty()) {
            return Optional.empty();
        }
        news.stream().filter(event -> event.kind().equals("RECOVERED")).forEach(event -> verb.say(event.message()));
        var latest = news.getLast();
        lastEvent = latest.number();
        // Without an agent, the cause is not the snapshot.
        if (latest.kind().equals("RESTORE_FAILED")
                && masterChooses
                && detail.volume().agentId().isPresent()) {
            verb.say(latest.message() + " If the snapshot is damaged, the next one is used.");
            return Optional.empty();
        }
        return Optional.of(latest).filter(event -> !event.kind().equals("RECOVERED"));
    }
}

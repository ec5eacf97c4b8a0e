package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
import io.moorage.api.VolumeSettings;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import io.moorage.master.server.Call;
import io.moorage.master.server.HttpException;
import io.moorage.protocol.api.NamedVolumeApi.KeptVolumeCopy;
import io.moorage.protocol.api.NamedVolumeApi.VolumeDeleteRequest;
import io.moorage.protocol.api.NamedVolumeApi.VolumeUndoRequest;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the destroyed volume or the kept copy that a request addresses. It never chooses among several. */
record RetainedData(VolumeViews views, Call<?, ?> call) {
    private static final int LISTED_MAX = 5;

    VolumeChange restore(VolumeUndoRequest request) {
        var volume = VolumeLookup.find(call);
        var copy = copy(volume, request.copyOn(), request.generation());
        if (copy.isPresent()) {
            var settings = volume.settings();
            return new VolumeChange.Create(
                    volume.role(),
                    request.as()
                            .orElseThrow(
                                    () -> new IllegalArgumentException(
                                            "A kept copy needs a new name. Add --as NAME, or replace the volume's data with 'moor volume recover'.")),
                    volume.sizeMib(),
                    // Only a definition may set hooks.
                    settings.before().isEmpty() && settings.after().isEmpty() ? settings : VolumeSettings.DEFAULT,
                    new VolumeSource.KeptCopy(copy.get().generation(), Optional.of(volume.id())),
                    Optional.of(new AgentId(copy.get().agentId())));
        }
        var name = request.as().orElse(volume.name());
        return isById(volume)
                ? new VolumeChange.Undestroy(volume.role(), name, Optional.of(volume.id()))
                : new VolumeChange.Undestroy(
                        volume.role(),
                        name,
                        request.as().map(any -> onlyDestroyed(volume).id()));
    }

    /** A deletion cannot be undone, so it needs the full address. */
    VolumeChange delete(VolumeDeleteRequest request) {
        var volume = VolumeLookup.find(call);
        var copy = copy(volume, request.copyOn(), request.generation());
        if (copy.isPresent() && request.generation().isEmpty()) {
            throw conflict(
                    volume,
                    "a deletion must name the copy. Add --generation "
                            + copy.get().generation());
        }
        if (volume.destroyedAt().isPresent() && !isById(volume)) {
            throw conflict(volume, "a deletion must name a destroyed volume by its ID: " + ids(destroyed(volume)));
        }
        return copy.<VolumeChange>map(kept -> new VolumeChange.DeleteCopy(
                        volume.role(), volume.name(), volume.id(), new AgentId(kept.agentId()), kept.generation()))
                .orElseGet(() -> new VolumeChange.Delete(volume.role(), volume.name(), volume.id()));
    }

    /** Returns empty if the request names no copy. */
    Optional<KeptVolumeCopy> copy(NamedVolume volume, Optional<String> copyOn, Optional<Long> generation) {
        if (copyOn.isEmpty()) {
            if (generation.isPresent()) {
                throw new IllegalArgumentException("A generation needs the agent of its copy. Add --copy-on AGENT.");
            }
            return Optional.empty();
        }
        if (volume.destroyedAt().isPresent() && !isById(volume)) {
            onlyDestroyed(volume);
        }
        var agent = VolumeLookup.agent(call, copyOn.get());
        var found = views.of(call).keptCopies(volume).stream()
                .filter(copy -> copy.agentId().equals(agent.value())
                        && generation.orElse(copy.generation()) == copy.generation())
                .toList();
        var generations = found.stream()
                .map(KeptVolumeCopy::generation)
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        if (generations.size() > 1) {
            throw conflict(
                    volume,
                    "agent '%s' keeps the generations %s. Add --generation"
                            .formatted(copyOn.get(), String.join(", ", generations)));
        }
        return Optional.of(found.stream()
                .findFirst()
                .orElseThrow(() -> new HttpException(
                        404,
                        "Agent '%s' has no such kept copy of volume '%s'. Run 'moor volume describe %s'."
                                .formatted(agent.value(), volume.name(), volume.id()))));
    }

    private boolean isById(NamedVolume volume) {
        return volume.id().equals(call.parameter("name"));
    }

    private NamedVolume onlyDestroyed(NamedVolume named) {
        var found = destroyed(named);
        if (found.isEmpty()) {
            throw new HttpException(
                    404, "No destroyed volume had the name '%s'. Run 'moor volume list'.".formatted(named.name()));
        }
        if (found.size() > 1) {
            throw conflict(
                    named,
                    "%d destroyed volumes had that name. Specify one by its ID: %s"
                            .formatted(found.size(), ids(found)));
        }
        return found.getFirst();
    }

    private List<NamedVolume> destroyed(NamedVolume named) {
        return call.published().state().decided().volumes().all().stream()
                .filter(volume -> volume.role().equals(named.role())
                        && volume.name().equals(named.name())
                        && volume.destroyedAt().isPresent())
                .sorted(Comparator.comparing(NamedVolume::createdAt).reversed())
                .toList();
    }

    private static String ids(List<NamedVolume> volumes) {
        return volumes.stream()
                .limit(LISTED_MAX)
                .map(volume -> "%s (created %s)"
                        .formatted(volume.id(), volume.createdAt().truncatedTo(ChronoUnit.SECONDS)))
                .collect(Collectors.joining(", "));
    }

    private static HttpException conflict(NamedVolume volume, String cause) {
        return new HttpException(409, "Cannot select the data of volume '%s': %s.".formatted(volume.name(), cause));
    }
}

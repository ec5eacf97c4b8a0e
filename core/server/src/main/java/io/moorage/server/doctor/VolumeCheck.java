package io.moorage.server.doctor;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.named.NamedVolumeClient;
import io.moorage.cli.volumes.named.VolumeText;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeProblem;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Consumer;

/** Reports the problems of named volumes, and the use and newest snapshot of those that have none. */
record VolumeCheck(Consumer<String> good, Consumer<String> warning, Consumer<String> bad) {
    private static final int LISTED_MAX = 20;

    void run(MasterClient master, Instant now) {
        var volumes = NamedVolumeClient.list(master, Map.of()).stream()
                .filter(volume -> volume.keptUntil().isEmpty())
                .sorted(Comparator.comparing((NamedVolumeRow volume) ->
                                volume.problems().stream().noneMatch(VolumeProblem::critical))
                        .thenComparing(volume -> volume.problems().isEmpty()))
                .toList();
        volumes.stream().limit(LISTED_MAX).forEach(volume -> report(volume, now));
        if (volumes.size() > LISTED_MAX) {
            (volumes.get(LISTED_MAX).problems().isEmpty() ? good : warning)
                    .accept("%d more; see 'moor volume list'.".formatted(volumes.size() - LISTED_MAX));
        }
    }

    private void report(NamedVolumeRow volume, Instant now) {
        volume.problems()
                .forEach(problem ->
                        (problem.critical() ? bad : warning).accept(problem.title() + ". " + problem.message()));
        if (volume.problems().isEmpty()) {
            good.accept("'%s' of role '%s' %s; %s."
                    .formatted(
                            volume.name(),
                            volume.role(),
                            volume.usedBytes()
                                    .map(used -> "uses %s of %s"
                                            .formatted(
                                                    VolumeText.bytes(used), Words.mebibytes((double) volume.sizeMib())))
                                    .orElse("is " + volume.status()),
                            volume.newestSnapshot()
                                    .map(snapshot -> "newest snapshot " + Words.relative(snapshot.at(), now))
                                    .orElse("no snapshot")));
        }
    }
}

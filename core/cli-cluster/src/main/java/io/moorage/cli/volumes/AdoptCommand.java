package io.moorage.cli.volumes;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.named.NamedVolumeClient;
import io.moorage.protocol.api.VolumeApi;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Runs {@code moor volume adopt}. Without a time limit, it does not wait. */
record AdoptCommand(AskingVerb verb, Optional<Duration> timeLimit) {
    private static final Duration POLL = Duration.ofMillis(500);

    void run(String service) throws InterruptedException {
        var request = ApiRequest.of(VolumeApi.ADOPT_VOLUMES).with(new VolumeApi.VolumeAdoptRequest(service));
        var response = verb.master()
                .send(request)
                .orFail(
                        "Cannot adopt the volumes of '%s'.".formatted(service),
                        "Run 'moor describe %s'.".formatted(service));
        var adopted = request.read(response);
        verb.answer(response.json());
        verb.say("Restarting '%s' to adopt %s in role '%s'."
                .formatted(adopted.workload(), String.join(", ", adopted.volumes()), adopted.role()));
        verb.say("A file in Marathon's syntax no longer applies. To print the new one: moor convert "
                + adopted.workload());
        if (timeLimit.isPresent()) {
            await(adopted, timeLimit.get());
            verb.say("Adopted %s.".formatted(Words.count(adopted.volumes().size(), "volume")));
        }
    }

    private void await(VolumeApi.AdoptedVolumes adopted, Duration limit) throws InterruptedException {
        var master = verb.master();
        var outage = new Outage(master, limit, verb::say);
        var deadline = verb.now().plus(limit);
        var missing = new TreeSet<>(adopted.volumes());
        while (!missing.isEmpty()) {
            if (!verb.now().isBefore(deadline)) {
                throw FailedException.refused(
                        "Timed out waiting for volume '%s'.".formatted(missing.first()),
                        "The adoption continues.",
                        "Run 'moor describe %s'.".formatted(adopted.workload()));
            }
            Thread.sleep(POLL);
            outage.bridge(() -> NamedVolumeClient.list(master, Map.of("role", adopted.role()))).stream()
                    .filter(volume -> volume.role().equals(adopted.role())
                            && volume.state().equals("READY"))
                    .forEach(volume -> missing.remove(volume.name()));
        }
    }
}

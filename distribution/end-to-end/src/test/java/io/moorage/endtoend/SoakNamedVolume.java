package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Counts on a named volume while it moves and has snapshots taken. An instance on empty or stale data repeats a number. */
final class SoakNamedVolume implements SoakActivity {
    private static final String VOLUME = "/moorage/v1/named-volumes/ledger";

    private final TestHost team;
    private final ClusterApi api;
    private final RunLog log;
    private final Set<String> snapshots = new HashSet<>();
    private int requests;
    private int generation;

    SoakNamedVolume(TestHost team, ClusterApi api, RunLog log) {
        this.team = team;
        this.api = api;
        this.log = log;
    }

    @Override
    public void start() {
        var service = """
                moorage: 1
                kind: service
                id: shop/ledger
                command: while sleep 1; do echo >>data/count; %s; done
                cpus: 0.1
                mem: 32MiB
                volumes: {data: {name: ledger, size: 16MiB, snapshots: {keep: 3}}}
                """.formatted(log.command("$(wc -l <data/count)"));
        team.with("FILE", service).output("moor run --detach - <<<$FILE");
        log.awaitProgress();
    }

    @Override
    public void step() {
        var response = api.send("POST", VOLUME + (requests++ % 2 == 0 ? "/snapshot" : "/move"), "{}");
        if (!response.ok()) {
            // A conflict means that an agent is away, or that the previous request is still running.
            assertThat(response.status()).as("%s", response).isIn(0, 409, 503);
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(29);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        var volume = api.await(
                VOLUME,
                "another move and another snapshot",
                found -> found.path("generation").asInt() > generation
                        && found.has("newestSnapshot")
                        && !snapshots.contains(found.at("/newestSnapshot/id").asText()));
        generation = volume.path("generation").asInt();
        snapshots.add(volume.at("/newestSnapshot/id").asText());
        log.awaitProgress();
        assertThat(log.repeats(run -> false))
                .as("numbers that were counted twice")
                .isEmpty();
    }

    @Override
    public String summary() {
        return "%d writes to a named volume in %d generations, with at least %d snapshots"
                .formatted(log.runs().size(), generation, snapshots.size());
    }
}

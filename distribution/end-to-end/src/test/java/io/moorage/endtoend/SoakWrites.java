package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Creates and deletes apps through every master, and checks that no acknowledged change is lost. */
final class SoakWrites implements SoakActivity {
    private static final int KEPT = 50;

    private final ClusterApi api;
    private final TreeSet<String> created = new TreeSet<>();
    private final Set<String> deleted = new TreeSet<>();
    private int attempts;

    SoakWrites(ClusterApi api) {
        this.api = api;
    }

    @Override
    public void start() {
        step();
    }

    @Override
    public synchronized void step() {
        var id = "/writes/w%06d".formatted(attempts++);
        if (api.write("POST", "/v2/apps", "{\"id\": \"%s\", \"cmd\": \"true\", \"instances\": 0}".formatted(id))) {
            created.add(id);
        }
        // The oldest apps stay, so that some writes must survive every fault.
        if (created.size() > KEPT) {
            var victim = new ArrayList<>(created).get(KEPT / 2);
            created.remove(victim);
            delete(victim);
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(1);
    }

    @Override
    public synchronized void verify(SoakFault.Damage damage) {
        List<String> stored = api.read("/v2/apps?id=/writes/")
                .path("apps")
                .valueStream()
                .map(app -> app.path("id").asText())
                .toList();

        assertThat(stored).as("acknowledged apps").containsAll(created).noneMatch(deleted::contains);
        // Requests without a response leave apps behind, which would look like a leak.
        stored.stream().filter(id -> !created.contains(id)).forEach(this::delete);
    }

    private void delete(String id) {
        if (api.write("DELETE", "/v2/apps" + id + "?force=true", "")) {
            deleted.add(id);
        }
    }

    @Override
    public synchronized String summary() {
        return "%d acknowledged writes".formatted(created.size() + 2 * deleted.size());
    }
}

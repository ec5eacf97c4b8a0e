package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** After each fault, a team runs a job from a changed Dockerfile or with a changed Python package, in turn. */
final class SoakProjects implements SoakActivity {
    /** Agents keep images and environments, so an endless supply of new ones would look like a leak. */
    private static final int VERSIONS = 4;

    private static final String INDEX = MultiHostCluster.GATEWAY + ":8098";

    private final MultiHostCluster cluster;
    private final TestHost team;
    private int runs;

    SoakProjects(MultiHostCluster cluster) {
        this.cluster = cluster;
        team = cluster.team();
    }

    @Override
    public void start() throws IOException {
        var index = cluster.client("index");
        for (int version = 0; version < VERSIONS; version++) {
            new TestWheels(index.home()).publish("leaf", Integer.toString(version));
        }
        index.start("index", "python3 -m http.server --bind " + INDEX.replace(':', ' '));
        team.output("mkdir image python; cp $(command -v busybox) image");
    }

    /** A fault would interrupt the commands. The caches that they fill must survive the faults. */
    @Override
    public void step() {}

    @Override
    public Duration pace() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void verify(SoakFault.Damage damage) throws IOException {
        int version = runs / 2 % VERSIONS;
        var output = runs++ % 2 == 0 ? runImage(version) : runPython(version);
        assertThat(output).contains("leaf " + version);
    }

    private String runImage(int version) throws IOException {
        Files.writeString(
                team.home().resolve("image/Dockerfile"),
                BuildHost.BASE + "RUN echo leaf $((%d + 0)) >/page\n".formatted(version));
        return team.output("cd image; moor batch run --cpus 0.1 --mem 32 --build . -- cat /page");
    }

    private String runPython(int version) throws IOException {
        Files.writeString(
                team.home().resolve("python/requirements.txt"),
                "--index-url http://%s/simple\nleaf==%d\n".formatted(INDEX, version));
        return team.output("cd python; moor batch run --cpus 0.1 --mem 128 --python requirements.txt -- leaf");
    }

    @Override
    public String summary() {
        return runs + " jobs from a Dockerfile or with Python packages";
    }
}

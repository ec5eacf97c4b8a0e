package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/** A reader's shell in an unpacked archive. It has its own network namespace, so that guides can use fixed ports. */
final class GuideShell {
    /** The only text of a guide that is replaced, so that the test writes nothing outside its directory. */
    private static final String DATA = "/srv/moor-guide";

    private final CabledHosts network;
    private final Path home;
    private TestHost host;

    GuideShell(Path home) throws IOException, InterruptedException {
        this.home = home;
        TestHost.install(home);
        CabledHosts.run("cp", "-r", AuthorShell.ROOT + "/examples", home + "/moorage");
        network = new CabledHosts();
        host = TestHost.of("localhost", "127.0.0.1", network.namespace("master"), home, home)
                .with("PATH", home + "/moorage:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    }

    TestHost host() {
        return host;
    }

    void addToPath(Path programs) {
        set("PATH", programs + ":" + host.environment().get("PATH"));
    }

    void set(String variable, String value) {
        host = host.with(variable, value);
    }

    void follow(Guide guide) throws IOException {
        Files.writeString(home.resolve("guide.sh"), guide.script().replace(DATA, home + "/data"));
        var shell = host.start("guide", "unshare --uts bash -ec 'hostname localhost; cd moorage; . ../guide.sh'");
        Outages.AWAIT_LONG
                .atMost(Outages.LONG_TIMEOUT.multipliedBy(2))
                .reporting(this::transcript)
                .until("the guide's commands finish", () -> !shell.alive());
        assertThat(shell.exitCode()).as(this::transcript).isZero();

        var differences = new ArrayList<String>();
        for (int i = 0; i < guide.steps().size(); i++) {
            if (guide.steps().get(i) instanceof Tutorial.Type step
                    && !step.seen().isEmpty()) {
                var output = Files.readString(home.resolve(i + ".out"))
                        .replace(home + "/data", DATA)
                        .replace(home.toString(), "/home/you");
                if (!Guide.matches(step.seen(), output)) {
                    differences.add("%sprinted:%n%sbut the guide shows:%n%s%n"
                            .formatted(step.commands(), output, String.join("\n", step.seen())));
                }
            }
        }
        assertThat(differences).isEmpty();
        assertThat(home.resolve(".moor/current")).as("the guide's cluster").doesNotExist();
    }

    private String transcript() {
        return host.run("pwd; tail -n 30 guide.log $(ls -v *.out)").output();
    }

    /** Stops whatever a failed guide has left running. */
    void stop() throws IOException, InterruptedException {
        try {
            host.output("test ! -e .moor/current || moor down");
        } finally {
            network.close();
        }
    }
}

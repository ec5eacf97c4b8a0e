package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A Compose project that the real release 0.4 has stored keeps its containers, names and data under this version. */
@Tag("full")
@Tag("upgrade")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class ComposeUpgradeTest {
    private static final String PROJECT = """
            name: shop
            x-probe: &probe {image: 'moorage-test/probe:1', stop_grace_period: 0s}
            services:
              db:
                <<: *probe
                command: sh -c 'echo start >>/data/starts; exec httpd -f -p 5432 -h /data'
                environment: {ROUND: '${ROUND:-1}'}
                expose: [5432]
                volumes: ['data:/data']
                networks: [back]
              web:
                <<: *probe
                command: httpd -f -p 80 -h /www
                ports: ['8080:80']
                volumes: ['./www:/www:ro']
                networks: [front, back]
                depends_on: [db]
            volumes: {data: }
            networks: {front: , back: }
            """;
    private static final String RUN = "moor run --timeout 200 app/compose.yaml 2>&1";
    private static final String READ = "moor exec /shop/web -- sh -c 'cat /www/page; wget -qO- db:5432/starts'";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    private BuildHost site;

    @AfterEach
    void stop() throws Exception {
        site.stop();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldRestartNothingAndKeepTheDataThroughAnUpdate() throws Exception {
        // given
        site = new BuildHost(home);
        var host = site.host;
        var version = new InstalledVersion(home);
        host.output(AuthorShell.ROOT + "/distribution/end-to-end/src/test/compose/image.sh");
        host.output("mkdir app/www; echo page >app/www/page");
        site.write("app/compose.yaml", PROJECT);
        site.up("");
        assertThat(host.output("moor version")).contains("0.4").doesNotContain("0.5");
        host.output(RUN);
        host.await(READ, "page\nstart\n");
        var before = containers();
        assertThat(before).hasSize(2);

        // when
        site.kill();
        version.selectCurrent();
        site.write("app/compose.override.yaml", "services: {web: {environment: {UNREAD: by 0.4}}}");
        site.up("");

        // then
        assertThat(host.output("moor version")).doesNotContain("0.4");
        assertThat(host.output(RUN))
                .contains("behavior of Moorage 0.4", "No changes to /shop/db", "No changes to /shop/web", "port 8080");
        assertThat(containers()).isEqualTo(before);

        assertThat(host.output("ROUND=2 " + RUN)).contains("Changed /shop/db", "No changes to /shop/web");
        host.await(READ, "page\nstart\nstart\n");

        var updated = containers();
        site.write("app/compose.yaml", PROJECT + "x-moorage: {defaults: 0.5}\n");
        var switched = host.run(RUN);
        assertThat(switched.exitCode()).isNotZero();
        assertThat(switched.output()).contains("persistent volumes");
        assertThat(containers()).isEqualTo(updated);
    }

    private List<String> containers() {
        return site.host.output("docker ps -q | sort").lines().toList();
    }
}

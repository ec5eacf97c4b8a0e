package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A Compose project that the previous release stored as Marathon apps keeps running, and keeps its data when a file replaces it. */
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
        site.up("--defaults 0.4");
        host.output(RUN);
        host.await(READ, "page\nstart\n");
        var before = containers();
        assertThat(before).hasSize(2);

        // when
        site.kill();
        version.selectCurrent();
        site.up("");

        // then the file is refused
        var refused = host.run(RUN);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("persistent volumes", "moor volume adopt /shop/db");
        assertThat(containers()).isEqualTo(before);
        assertThat(host.output(READ)).isEqualTo("page\nstart\n");

        // and the steps in the error keep the data
        var volume = Pattern.compile("\\{name: \\S+, external: true}").matcher(refused.output());
        assertThat(volume.find()).as(refused.output()).isTrue();
        host.output("moor volume adopt /shop/db");
        host.await(READ, "page\nstart\nstart\n");
        site.write("app/compose.yaml", PROJECT.replace("{data: }", "{data: %s}".formatted(volume.group())));
        host.output(RUN + " --take-over");
        host.await(READ, "page\nstart\nstart\nstart\n");
    }

    private List<String> containers() {
        return site.host.output("docker ps -q | sort").lines().toList();
    }
}

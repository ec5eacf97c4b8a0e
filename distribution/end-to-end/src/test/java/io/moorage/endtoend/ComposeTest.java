package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs Compose files on a {@link MultiHostCluster}, with nothing but a team's confined token. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("postgres")
class ComposeTest {
    private static final String RUN = "moor run --timeout 200 ";
    private static final String EXAMPLE = "$EXAMPLES/compose/compose.yaml";
    private static final String VISIT = "curl -sS " + MultiHostCluster.GATEWAY + ":8080";

    /** Builds a stand-in for the example's image from the host's programs, because tests pull no images. */
    static final String IMPORT = """
            bin=$(ls -d /usr/lib/postgresql/*/bin | tail -1)
            perl=$(ls -d /usr/lib/*/perl-base)
            programs="$bin/initdb $bin/postgres $bin/psql $bin/pg_isready /bin/sh /usr/bin/perl"
            cat > entrypoint.sh <<'END'
            export LC_ALL=C # The image has no locales.
            if ! test -f $PGDATA/PG_VERSION; then
              echo "$POSTGRES_PASSWORD" > $MESOS_SANDBOX/password
              initdb --no-sync -U postgres --pwfile $MESOS_SANDBOX/password
              echo host all all all scram-sha-256 >> $PGDATA/pg_hba.conf
              postgres --single postgres < /docker-entrypoint-initdb.d/schema.sql
            fi
            exec "$@" -h '*' -k ''
            END
            # With the vfs driver, only root can enter the directories that an archive omits.
            mkdir image
            tar -chf - --hard-dereference entrypoint.sh $programs $(ldd $programs | grep -o '[[:space:]]/[^ ]*' | sort -u) $perl \\
                /etc/{protocols,ld.so.cache} ${bin%/*}/lib/{plpgsql,dict_snowball}.so /usr/share/postgresql/$(basename ${bin%/*}) /usr/share/zoneinfo/{Etc,UTC} |
              tar -xf - -C image
            echo postgres:x:999:999::/:/bin/sh > image/etc/passwd
            tar -cf - -C image . |
              docker import -c "ENV PATH=$bin:/usr/bin:/bin PGDATA=/var/lib/postgresql/data" -c 'USER 999' \\
                -c 'ENTRYPOINT ["sh", "-e", "/entrypoint.sh"]' -c 'CMD ["postgres"]' - postgres:17
            """;

    private static MultiHostCluster cluster;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start("--bundles " + directory.resolve("bundles"), "");
        cluster.agents().forEach(agent -> agent.output(IMPORT));
        team = cluster.team();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldRunTheExampleAndKeepItsDataThroughAnUpdate() {
        assertThat(team.output(RUN + EXAMPLE)).contains("port 8080 of 'moor proxy'");
        team.await(VISIT, "Visit 1\n");
        assertThat(team.output(VISIT)).isEqualTo("Visit 2\n");
        assertThat(team.output("moor exec /visits/web -- sh -c 'echo ${HOST-unset}:${PORT-unset}'"))
                .contains("unset:unset");
        var database = databaseTasks();

        assertThat(team.output(RUN + "--check " + EXAMPLE)).contains("No changes.");
        assertThat(team.output("DB_MEMORY=320m " + RUN + EXAMPLE))
                .contains("Updated service:/visits/db", "/visits/web is unchanged");

        assertThat(databaseTasks()).isNotEqualTo(database);
        team.await(VISIT, "Visit 3\n");
        cluster.assertCleanLogs();
    }

    @Test
    void shouldRunAJobBetweenServicesAndUploadALargeDirectory() throws IOException {
        team.output("mkdir -p site/www; for n in {1..40}; do echo page $n > site/www/$n; done");
        Files.writeString(team.home().resolve("site/docker-compose.yml"), """
                x-busybox: &busybox {image: '%s', stop_grace_period: 0s}
                services:
                  file_server:
                    <<: *busybox
                    command: httpd -f -p 7000
                    working_dir: /srv
                    volumes: ['./www:/srv:ro']
                    healthcheck: {test: [NONE]}
                  check:
                    <<: *busybox
                    entrypoint: [/bin/busybox, sh, -c, 'until /bin/busybox wget -qO- file_server:7000/40; do :; done']
                    depends_on: [file_server]
                  last:
                    <<: *busybox
                    depends_on: {check: {condition: service_completed_successfully}}
                """.formatted(MultiHostCluster.IMAGE));

        var output = team.output(RUN + "site/docker-compose.yml");

        assertThat(output).containsSubsequence("/site/file-server", "job:site-check", "/site/last");
        team.await("moor exec /site/last -- /bin/busybox wget -qO- file_server:7000/40", "page 40");
        assertThat(team.output(RUN + "site/docker-compose.yml"))
                .contains("/site/file-server is unchanged", "/site/last is unchanged");
    }

    private static List<String> databaseTasks() {
        return new ClusterApi(cluster)
                .awaitHealthy("visits/db", 1).stream()
                        .map(task -> task.path("id").asText())
                        .toList();
    }
}

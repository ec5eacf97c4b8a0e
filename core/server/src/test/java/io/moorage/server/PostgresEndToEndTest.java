package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A tenant runs the host's PostgreSQL as its role's user, from a persistent volume and without any grant. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("postgres")
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can switch users")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PostgresEndToEndTest {
    private static final String ACCOUNT =
            "role" + RoleUser.id(RoleUser.of(new Role("shop"))).orElseThrow();
    private static final Path VOLUME = Path.of("/var/lib/moorage-test-db");

    /** Neither initdb nor the clients are given a user name, so they need the account. */
    private static final String APP = """
            id: %1$s
            cpus: 0.2
            mem: %2$d
            cmd: |
              test -f $PGDATA/PG_VERSION || %3$s/initdb --no-sync --auth=trust || exit
              exec %3$s/postgres -h 127.0.0.1 -p $PORT0 -k ''
            env: {PGDATA: %4$s/data, PGHOST: 127.0.0.1, PGDATABASE: postgres, LANG: C}
            portDefinitions: [{name: sql}]
            healthChecks:
              - {protocol: COMMAND, command: {value: '%3$s/pg_isready -p $PORT0'}, delaySeconds: 0, intervalSeconds: 2, timeoutSeconds: 1}
            container:
              %5$s
              volumes: [{containerPath: %4$s, mode: RW, persistent: {size: 128}}]
            """;

    /** Copies the programs with their libraries. The image has no /etc/passwd and no locales. */
    private static final String IMPORT = """
            programs="$1/initdb $1/postgres $1/psql $1/pg_isready /bin/sh"
            libraries=$(ldd $programs | grep -o '[[:space:]]/[^ ]*' | sort -u)
            tar -chf - --hard-dereference $programs $libraries ${1%/*}/lib/plpgsql.so ${1%/*}/lib/dict_snowball.so \\
                /usr/share/postgresql/$(basename ${1%/*}) /usr/share/zoneinfo/Etc /usr/share/zoneinfo/UTC 2>/dev/null |
              docker import - $2
            """;

    private static String programs;
    private static LocalCluster up;
    private static TokenHolder tenant;

    @BeforeAll
    static void start() throws Exception {
        programs = shell("ls -d /usr/lib/postgresql/*/bin/initdb 2>/dev/null | tail -1")
                .replace("/initdb", "");
        assumeTrue(!programs.isEmpty(), "Needs PostgreSQL: apt-get install postgresql.");
        up = new LocalCluster("marathon-like");
        Files.setAttribute(up.home(), "unix:mode", 0755);
        up.start("--authenticate");
        TokenHolder.create(up, "cleanup --admin --save");
        tenant = TokenHolder.create(up, "shop --role shop");
    }

    @AfterAll
    static void stop() throws IOException {
        if (up != null) {
            up.close();
        }
    }

    @Test
    void shouldRunAsAProcess() throws Exception {
        keepsItsData("process", "type: MESOS");

        assertThat(VOLUME).doesNotExist();
        assertThat(Path.of("/etc/passwd")).content().doesNotContain(ACCOUNT);
    }

    @Test
    void shouldGiveJavaTheAccount() throws Exception {
        var app = """
                {id: java, cpus: 0.1, mem: 256, taskKillGracePeriodSeconds: 0, cmd: exec sleep 600}
                """;
        succeed("run", Files.writeString(up.home().resolve("java.yaml"), app).toString());
        var script = "$JAVA_HOME/bin/java -XshowSettings:properties -version 2>&1; echo user.home = $MESOS_SANDBOX";

        var lines = succeed("exec", "java", "--", "sh", "-c", script)
                .lines()
                .map(String::strip)
                .toList();

        assertThat(lines).contains("user.name = " + ACCOUNT);
        assertThat(lines).filteredOn(lines.getLast()::equals).hasSize(2);
    }

    @Test
    @Tag("docker")
    void shouldRunInAContainer() throws Exception {
        assumeTrue(shell("docker info >/dev/null 2>&1 && echo up").equals("up"), "Needs Docker.");
        var image = "moorage-test/postgres:" + UUID.randomUUID();
        assertThat(shell(IMPORT, programs, image)).startsWith("sha256:");
        try {
            keepsItsData("container", "type: DOCKER\n  docker: {image: '%s'}".formatted(image));
        } finally {
            tenant.moor("rm", "container", "--purge", "--yes");
            up.await("the image is removed", () -> shell("docker rmi $1", image).contains("Deleted"));
        }
    }

    private static void keepsItsData(String id, String container) throws Exception {
        var file = up.home().resolve(id + ".yaml");
        succeed(
                "run",
                Files.writeString(file, APP.formatted(id, 256, programs, VOLUME, container))
                        .toString());
        assertThat(sql(id, "select current_user")).isEqualTo(ACCOUNT);
        sql(id, "create table orders as select generate_series(1, 1000) as n");
        var started = sql(id, "select pg_postmaster_start_time()");

        succeed(
                "run",
                Files.writeString(file, APP.formatted(id, 320, programs, VOLUME, container))
                        .toString());

        assertThat(sql(id, "select pg_postmaster_start_time()")).isNotEqualTo(started);
        assertThat(sql(id, "select sum(n) from orders")).isEqualTo("500500");
    }

    private static String sql(String id, String statement) {
        return succeed("exec", id, "--", "/bin/sh", "-c", "\"$0\"/psql -p $PORT0 -Atc \"$1\"", programs, statement);
    }

    private static String succeed(String... arguments) {
        var result = tenant.moor(arguments);
        assertThat(result.exitCode()).as(result.output() + result.errors()).isZero();
        return result.output().strip();
    }

    private static String shell(String script, String... arguments) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", script, "sh").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.strip();
    }
}

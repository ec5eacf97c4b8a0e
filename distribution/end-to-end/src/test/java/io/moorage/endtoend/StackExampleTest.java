package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code examples/stack.yaml} on a {@link MultiHostCluster}, with nothing but a team's confined token. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("postgres")
@Tag("nginx")
class StackExampleTest {

    private static final String VISIT = "moor exec /stack/nginx -- curl -sS nginx.stack.moorage";

    private static MultiHostCluster cluster;
    private static TestHost team;
    private static ClusterApi api;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start();
        team = cluster.team();
        api = new ClusterApi(cluster);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldServeFollowInstancesShipLogsBackUpAndKeepItsDataThroughAResize() {
        team.output("echo sesame | moor secret set db-password");
        team.output("moor run --timeout 200 $EXAMPLES/stack.yaml");
        var nginx = taskIds("nginx", 1);
        awaitUpstreams(2);
        assertThat(team.output(VISIT)).startsWith("Visit 1,");

        // nginx follows the instances without a restart, and the instances on both agents find the database.
        team.output("moor scale /stack/web 4");
        var addresses = awaitUpstreams(4);
        assertThat(api.awaitHealthy("stack/web", 4))
                .map(task -> task.path("host").asText())
                .contains("node1", "node2");
        team.await(VISIT.replace("nginx.stack.moorage", "nginx.stack.moorage/[1-8]"), addresses.toArray(String[]::new));
        assertThat(taskIds("nginx", 1)).isEqualTo(nginx);

        team.await(
                sql("select distinct agent from logs where line like '%GET /%'"),
                cluster.agents().stream().map(TestHost::address).toArray(String[]::new));

        var visits =
                Integer.parseInt(team.output(sql("select count(*) from visits")).strip());
        var database = taskIds("db", 1);
        team.output("sed 's/mem: 256/mem: 384/; s/cpus: 0.2/cpus: 0.4/; s/size: 256/size: 512/' $EXAMPLES/stack.yaml"
                + " > larger.yaml; moor run --timeout 200 larger.yaml");
        assertThat(taskIds("db", 1)).isNotEqualTo(database);
        assertThat(team.output("moor volume list")).contains("512");
        team.await(sql("select 'visits: ' || count(*) from visits"), "visits: " + visits + "\n");

        assertThat(api.send("PUT", "/v1/scheduler/job/stack-backup", "").ok()).isTrue();
        team.await("moor logs stack-backup", "backup.sql.gz");
        assertThat(team.output("moor files stack-backup backup.sql.gz --to . && zcat backup.sql.gz"))
                .contains("COPY public.visits", "\n" + visits + "\n");
        cluster.assertCleanLogs();
    }

    /** Waits until nginx's configuration lists the web app's instances, and returns their addresses. */
    private static List<String> awaitUpstreams(int instances) {
        var addresses = api.awaitHealthy("stack/web", instances).stream()
                .map(task -> "%s:%d"
                        .formatted(
                                address(task.path("host").asText()),
                                task.at("/ports/0").asInt()))
                .toList();
        team.await("moor files /stack/nginx nginx.conf", addresses.toArray(String[]::new));
        return addresses;
    }

    private static String address(String agent) {
        return cluster.agents().stream()
                .filter(host -> host.name().equals(agent))
                .findFirst()
                .orElseThrow()
                .address();
    }

    private static List<String> taskIds(String app, int instances) {
        return api.awaitHealthy("stack/" + app, instances).stream()
                .map(task -> task.path("id").asText())
                .toList();
    }

    private static String sql(String query) {
        return "moor exec /stack/db -- psql -Atc \"%s\"".formatted(query);
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** Runs pgbench against a service, and remembers each commit that it saw acknowledged. */
final class PgbenchLoad {
    static final String PATH = "PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH";

    /** PostgreSQL waits for its clients after SIGTERM, so every move kills it in the middle of its work. */
    static final String SERVICE = """
            moorage: 1
            kind: service
            id: shop/db
            command: |
              %s
              test -f data/pg/PG_VERSION || initdb data/pg -U postgres --data-checksums --wal-segsize 1 || exit
              exec postgres -D data/pg -h $MOORAGE_HOST_IP -p $PORT -k '' --hba_file=$PWD/hba.conf --max_wal_size=8MB --min_wal_size=2MB
            mem: 512MiB
            port: 5432
            stopTimeout: 1s
            health: {command: pg_isready -h $MOORAGE_HOST_IP -p $PORT}
            files: {hba.conf: host all all all trust}
            volumes: {data: {name: orders, size: 1GiB}}
            """.formatted(PATH);

    /** Ends pgbench when the host of the server vanishes without closing its connections. */
    private static final String CONNECTION =
            "dbname=postgres keepalives_idle=5 keepalives_interval=2 tcp_user_timeout=20000";

    private static final String TRANSACTION = """
            \\set n :n + 1
            \\set account random(1, 100000)
            \\set amount random(-500, 500)
            BEGIN;
            UPDATE pgbench_accounts SET abalance = abalance + :amount WHERE aid = :account;
            INSERT INTO commits VALUES (:run, :client_id, :n, :amount);
            END;
            """;

    private final ClusterApi api;
    private final String service;
    private final Set<String> acknowledged = new HashSet<>();
    private TestHost client;
    private MoorProcess pgbench;
    private int run;

    PgbenchLoad(ClusterApi api, TestHost client, String service) throws IOException {
        this.api = api;
        this.service = service;
        this.client = client.with("PGUSER", "postgres").with("PGCONNECT_TIMEOUT", "20");
        this.client =
                this.client.with("PATH", client.output(PATH + "; echo $PATH").strip());
        Files.writeString(client.home().resolve("transaction.sql"), TRANSACTION);
        connect();
        this.client.output("pgbench --initialize --quiet");
        query(
                "CREATE EXTENSION amcheck; CREATE TABLE commits (run int, client int, n int, amount int, PRIMARY KEY (run, client, n))");
    }

    private void connect() {
        api.await(
                "/v2/apps/" + service,
                "PostgreSQL accepts connections",
                app -> app.at("/app/tasks").valueStream().anyMatch(task -> {
                    client = client.with(
                                    "PGHOST",
                                    task.at("/ipAddresses/0/ipAddress").asText())
                            .with("PGPORT", task.at("/ports/0").asText());
                    return client.run("pg_isready").exitCode() == 0;
                }));
    }

    private String query(String sql) {
        return client.with("SQL", sql).output("psql -At -c \"$SQL\"").strip();
    }

    /** Starts pgbench, and waits until it has committed. */
    void start() throws IOException {
        connect();
        run++;
        pgbench = client.start(
                "pgbench",
                "pgbench -n -c 3 -R 60 -T 3600 -D n=0 -D run=%d -f transaction.sql -l --log-prefix run%d '%s'"
                        .formatted(run, run, CONNECTION));
        Await.until(
                "pgbench commits",
                () -> query("SELECT count(*) > 30 FROM commits WHERE run = " + run)
                        .equals("t"));
    }

    /** Ends the run, and checks the database's structure and every commit that was acknowledged before the time. */
    void verify(Instant before) {
        connect();
        // pgbench writes the rest of its log when it loses its connections, but not when it gets a signal.
        query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'pgbench'");
        Await.until("pgbench exits", () -> !pgbench.alive());
        int earlier = acknowledged.size();
        client.output("cat run%d.*".formatted(run))
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> Instant.ofEpochSecond(Long.parseLong(fields[4]), Long.parseLong(fields[5]) * 1_000)
                        .isBefore(before))
                .forEach(fields -> acknowledged.add(run + "|" + fields[0] + "|" + fields[1]));
        assertThat(acknowledged).hasSizeGreaterThan(earlier);
        var missing = new TreeSet<>(acknowledged);
        query("SELECT run, client, n FROM commits").lines().forEach(missing::remove);
        assertThat(missing).as("acknowledged commits that are missing").isEmpty();
        assertThat(query("SELECT (SELECT sum(abalance) FROM pgbench_accounts) - (SELECT sum(amount) FROM commits)"))
                .isEqualTo("0");
        assertThat(client.output("pg_amcheck --heapallindexed --parent-check postgres"))
                .isEmpty();
    }

    int commits() {
        return acknowledged.size();
    }

    void stop() {
        if (pgbench != null) {
            pgbench.killHard();
        }
    }
}

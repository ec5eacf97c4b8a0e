package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/** Checks what the cluster does unattended: it writes backups, renews a task's token, and ends each alert that it has started. */
final class SoakUpkeep implements SoakActivity {
    private static final int BACKUPS_KEPT = 3;
    private static final int WEBHOOK_PORT = 9001;

    /** The lifetimes are so short that each thing is renewed many times. */
    static final String MASTER_FLAGS =
            "--backup-interval 40s --backup-keep %d --renewed-token-ttl 3m --certificate-ttl 15m --alert-after 4s --alert-webhook http://%s:%d/"
                    .formatted(BACKUPS_KEPT, MultiHostCluster.GATEWAY, WEBHOOK_PORT);

    private final MultiHostCluster cluster;
    private final Path backups;
    private final RunLog log;
    private final Set<String> seenBackups = new HashSet<>();
    private MoorProcess webhook;

    SoakUpkeep(MultiHostCluster cluster, Path store, RunLog log) {
        this.cluster = cluster;
        backups = store.resolve("backups");
        this.log = log;
    }

    @Override
    public void start() throws IOException {
        webhook = cluster.operator()
                .start(
                        "webhook",
                        "python3 %s %s %d"
                                .formatted(
                                        Path.of("src/test/resources/year/webhook.py")
                                                .toAbsolutePath(),
                                        MultiHostCluster.GATEWAY,
                                        WEBHOOK_PORT));
        var service = """
                moorage: 1
                kind: service
                id: shop/reader
                command: |
                  while sleep 5; do
                    status=$(curl -s -m 5 -o /dev/null -w '%%{http_code}' --cacert $MOOR_CA_FILE -H "Authorization: Bearer $(cat $MOOR_TOKEN_FILE)" https://%s/v2/deployments)
                    %s
                  done
                cpus: 0.1
                mem: 32MiB
                token: read
                """.formatted(MultiHostCluster.endpoint(cluster.masters().getFirst()), log.command("$status"));
        cluster.team().with("FILE", service).output("moor run --detach - <<<$FILE");
    }

    /** The cluster's own timers are the churn. */
    @Override
    public void step() {}

    @Override
    public Duration pace() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        int before = log.runs().size();
        FaultCluster.await(
                "the task's token is accepted",
                () -> log.runs().stream().skip(before).anyMatch(run -> run.key().equals("200")));
        assertThat(log.runs())
                .as("rejections of the task's token")
                .noneMatch(run -> run.key().matches("40[13]"));
        FaultCluster.await("a new backup", () -> seenBackups.addAll(storedBackups()));
        assertThat(storedBackups()).hasSizeLessThanOrEqualTo(BACKUPS_KEPT + 1);
        Outages.AWAIT_LONG
                .reporting(webhook::output)
                .untilAsserted(
                        "every alert has ended",
                        () -> assertThat(latestAlerts()).allMatch(line -> line.startsWith("ended ")));
    }

    private List<String> storedBackups() {
        return cluster.operator().output("ls %s/*".formatted(backups)).lines().toList();
    }

    /** Returns the last line for each ID, because a message can be repeated and an escalation changes the title. */
    private Collection<String> latestAlerts() {
        var latest = new LinkedHashMap<String, String>();
        webhook.output()
                .lines()
                .filter(line -> line.contains("\t"))
                .forEach(line -> latest.put(line.substring(line.lastIndexOf('\t')), line));
        return latest.values();
    }

    @Override
    public String summary() {
        return "%d backups, %d requests with a renewed token, and %d kinds of alerts"
                .formatted(seenBackups.size(), log.runs().size(), latestAlerts().size());
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Three renewals of everything that expires, while images and logs exceed the agents' disks. No request may fail. */
record YearRenewals(YearSite site, YearCluster cluster, YearTeam team) {
    private static final int RENEWALS = 3;

    void run() throws IOException {
        var routes = YearLoad.atIngresses(site);
        var scrapes = startMonitoring();
        var tags = new ArrayList<String>();
        while (tags.size() * YearTeam.IMAGE_MB < YearSite.DISK_MB) {
            tags.add(team.deployNewImage());
        }

        routes.forEach(load -> awaitRenewals(load, YearLoad.CERTIFICATE));
        for (var load : scrapes) {
            awaitRenewals(load, YearLoad.CERTIFICATE);
            awaitRenewals(load, YearLoad.TOKEN);
            load.finish();
        }
        assertThat(Set.copyOf(team.clientLog("response .*")))
                .hasSizeGreaterThan(RENEWALS)
                .allMatch(line -> line.startsWith("response 200 "));
        site.ingresses.forEach(ingress ->
                assertThat(cluster.services().logs().get(ingress.name())).doesNotContain("expired", "401"));
        Outages.AWAIT_LONG.untilAsserted(
                "new backups displace old ones",
                () -> assertThat(cluster.backups())
                        .hasSize(YearCluster.BACKUPS_KEPT)
                        .allMatch(number -> number > RENEWALS));
        checkDisks(tags);

        // After a failover, Raft, the grid and the agents must connect with their renewed certificates.
        var leader = cluster.leader();
        cluster.services().kill(leader);
        cluster.services().startAgain(leader);
        site.masters.forEach(cluster::awaitReady);
        team.deployNewImage();
        for (var load : routes) {
            load.finish();
            assertThat(load.seen(YearLoad.BODY)).containsAll(tags);
        }
    }

    /** Scrapes every master and agent as Prometheus does, with a token from a file. */
    private List<YearLoad> startMonitoring() throws IOException {
        cluster.operator()
                .output("umask 077; moor token create prometheus --renewing monitoring >../laptop/credential");
        site.laptop.start("keep", "moor token keep --credential credential --to token");
        site.laptop.await("cat keep.log; test -s token; echo present", "present");
        var loads = new ArrayList<YearLoad>();
        for (var host :
                Stream.concat(site.masters.stream(), site.agents.stream()).toList()) {
            loads.add(YearLoad.start(
                    site.laptop,
                    host.name(),
                    "%1$s %2$d %1$s ../authority.pem /metrics token"
                            .formatted(host.address(), site.masters.contains(host) ? 5050 : 5051)));
        }
        return loads;
    }

    private static void awaitRenewals(YearLoad load, int column) {
        Await.atMost(Outages.LONG_TIMEOUT)
                .until("three renewals at " + load.name(), () -> load.seen(column), values -> values.size() > RENEWALS);
    }

    private void checkDisks(List<String> tags) {
        for (var agent : site.agents) {
            assertThat(agent.output("docker images --format {{.Tag}}").lines())
                    .contains(tags.getLast())
                    .doesNotContain(tags.getFirst());
            var written = "find root/var -name stdout -size +%dM -printf %%k".formatted(5 * YearCluster.TASK_LOG_MB);
            assertThat(Long.parseLong(agent.output(written)))
                    .as("KiB on disk of the chatty task's log")
                    .isLessThan(3L * 1024 * YearCluster.TASK_LOG_MB);
        }
        assertThat(site.laptop.output("moor ps --history --failed -o json")).doesNotContain("shop");
    }
}

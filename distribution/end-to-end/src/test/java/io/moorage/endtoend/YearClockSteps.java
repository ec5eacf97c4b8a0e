package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Steps all clocks by 400 days, with one agent and one master off. The cluster must recover before anyone signs in. */
record YearClockSteps(YearSite site, YearCluster cluster, YearTeam team) {
    void run() throws IOException {
        var running = site.agents.getFirst();
        var absent = site.agents.getLast();
        var ids = agentIds();
        int backup = cluster.backups().getFirst();
        cluster.services().kill(absent);
        cluster.operator().await("moor agents", "unreachable");
        awaitAlert("started", absent);
        cluster.services().kill(site.masters.getLast());

        site.pebble().stop();
        for (int days = 100; days <= 400; days += 100) {
            site.clock.setDaysAhead(days);
            awaitValidCertificate(running);
        }
        // Pebble keeps the real time, so its certificates must reach beyond the step.
        site.pebble().restart(Duration.ofDays(1_500));
        cluster.services().startAgain(absent);
        cluster.services().startAgain(site.masters.getLast());

        awaitValidCertificate(absent);
        site.masters.forEach(cluster::awaitReady);
        team.awaitRoute();
        awaitAlert("ended", absent);
        running.await(
                "curl -sS -i --cacert ../authority.pem --oauth2-bearer $(cat ../laptop/token) https://%s:5051/metrics"
                        .formatted(running.address()),
                "200 OK");

        assertThat(site.laptop.run("moor ps").output()).contains("expired");
        cluster.signIn();
        assertThat(agentIds()).hasSize(2).isEqualTo(ids);
        team.awaitWorkingTaskToken();
        assertThat(team.clientLog("started with .*"))
                .as("the task has never restarted")
                .hasSize(1);
        team.deployNewImage();
        Outages.AWAIT_LONG.until("backups continue", cluster::backups, numbers -> numbers.getLast() > backup);
        // Files keep the real time, as on a file server with a wrong clock.
        site.masters.forEach(master ->
                assertThat(cluster.services().logs().get(master.name())).doesNotContain("NoSuchFileException"));
    }

    private Set<String> agentIds() {
        return Pattern.compile("[\\w-]+-A\\d+")
                .matcher(cluster.operator().output("moor agents -o json"))
                .results()
                .map(match -> match.group())
                .collect(Collectors.toSet());
    }

    private void awaitValidCertificate(TestHost agent) {
        agent.await(
                "curl -sS -i -m 10 --cacert ../authority.pem https://%s:5051/health".formatted(agent.address()),
                "200 OK");
    }

    private void awaitAlert(String event, TestHost agent) {
        Outages.AWAIT_LONG.untilAsserted(
                "the webhook is told once",
                () -> assertThat(site.alerts())
                        .filteredOn(line -> line.startsWith("%s agent Agent '%s'".formatted(event, agent.name())))
                        .as("%s", site.alerts())
                        .hasSize(1));
    }
}

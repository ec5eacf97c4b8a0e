package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.io.IOException;

/** Destroys all masters' disks, and follows docs/operate/recovery.md with only the store and the recovery key. */
record YearRestore(YearSite site, YearCluster cluster, YearTeam team) {
    void run() throws IOException {
        archiveJob();
        int backup = cluster.backups().getFirst();
        Outages.AWAIT_LONG.until(
                "a backup begins after the job", cluster::backups, numbers -> numbers.getFirst() > backup + 1);
        var containers = team.containers();
        var routes = YearLoad.atIngresses(site);

        site.masters.forEach(cluster.services()::kill);
        site.masters.forEach(master -> master.output("rm -rf root .moor"));
        restore();

        assertThat(site.laptop.output("moor ps")).contains("shop/web", "shop/chatty", "shop/client");
        assertThat(team.containers()).hasSize(2).isEqualTo(containers);
        assertThat(site.laptop.output("moor ps --history report")).contains("report.");
        assertThat(site.laptop.output("moor logs report --grep total")).contains("total 42");
        team.awaitWorkingTaskToken();
        // The other agent has never had the upload or the secret, and the laptop no longer has them.
        site.laptop.output(
                "rm -rf code; moor convert shop/client | sed s/node1/node2/ >moved.yaml; moor run --timeout 200 moved.yaml");
        site.agents
                .getLast()
                .await("find root/var -name stdout -size -2M -exec cat {} +", "started with hunter2", "response 200");
        team.deployNewImage();
        routes.forEach(YearLoad::finish);
    }

    /** Leaves a job of which only the history and the archive know. */
    private void archiveJob() {
        site.laptop.output(
                "echo '{moorage: 1, kind: job, id: report, command: echo total $((6 * 7))}' >job.yaml; moor run job.yaml");
        Outages.AWAIT_LONG.until(
                "the log is archived",
                () -> Json.read(site.laptop.output("moor ps --history -o json report"))
                        .findValuesAsText("archive"),
                states -> !states.isEmpty() && !states.contains("pending"));
        site.laptop.output("moor rm report");
        // The agent may have deleted the sandbox already, because files keep the real time.
        site.outside.output(
                "find ../node?/root/var -name stdout -size 1 -exec grep -qx 'total 42' {} ';' -printf '%h\\n' | xargs rm -rf");
    }

    private void restore() throws IOException {
        var operator = cluster.operator();
        operator.output(
                "moor restore --from %s --recovery-key ../recovery.key --data root/var/lib/moorage/master --cluster-secret root/etc/moor/cluster.secret"
                        .formatted(site.store()));
        cluster.setUpFirstMaster("");
        operator.output("moor token create admin --admin --save");
        var report = Outages.AWAIT_LONG.until(
                "both agents have returned",
                () -> Json.read(operator.output("moor restore --status -o json")),
                status -> status.path("connectedAgents").asInt() == 2);
        operator.output("moor restore --confirm " + report.required("code").asText());
        cluster.addMasters();
    }
}

package io.moorage.enginetests;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The tenant red runs Slurm, Dask and a service on two hosts with TLS. Batch jobs of blue compete for their CPUs. */
@Tag("full")
@Tag("engines")
@Tag("root")
@Tag("docker")
@Tag("hosts")
class SlurmAndDaskTest {
    private static final int WORKERS = 4;
    private static final int JOBS_PER_ROUND = 6;
    private static final int HAND_OVERS = 100;

    private static TenantHosts cluster;
    private static Shell red;
    private static Shell blue;
    private static Path work;
    private static Example definition;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new TenantHosts(directory);
        var dask = cluster.install("dask");
        cluster.start();
        for (var host : cluster.hosts) {
            host.run("moor plugin install firewall --data $HOME/agent");
        }
        red = cluster.tenant("red");
        blue = cluster.tenant("blue");
        work = Files.setAttribute(Files.createDirectory(directory.resolve("work")), "unix:mode", 0777);
        // Each host has room for two workers. They never time out, so only a hand-over ends one.
        definition = Example.of("slurm")
                .with("{'env': {'WORK_DIRECTORY': '%s', 'IDLE_SECONDS': '3600'}}".formatted(work))
                .with("{'components': {'worker': {'cpus': 3, 'scale': {'max': %d}}}}".formatted(WORKERS));
        var service = new Example(Example.JSON.createObjectNode())
                .with("{'id': 'web', 'cpus': 0.1, 'mem': 32, 'instances': 2, 'cmd': 'exec sleep 3600'}");
        dask = dask.with("{'components': {'worker': {'cpus': 0.5, 'scale': {'max': 2}}}}");
        red.run("moor run " + service.write(red.home()));
        red.run("moor run " + dask.write(red.home()));
        var printed = red.run("moor run " + definition.write(red.home()));
        assertThat(printed).contains("ports: protected");
        red.run(printed.replaceAll("(?s).*in this shell: +eval \"\\$\\((.*?)\\)\".*", "$1") + " >$HOME/functions");
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @Test
    void shouldRunAnMpiJobAcrossHostsBesideDask() throws Exception {
        var ranks = slurm("""
                srun -t 2 -N 3 --mpi=pmix /usr/bin/python3 -c 'from mpi4py import MPI
                import os
                print("sum", MPI.COMM_WORLD.allreduce(1), os.readlink("/proc/self/ns/net"))'""");
        var product = red.run("""
                moor exec %s -- bin/run python3 -c 'from distributed import Client
                print("product", Client().submit(lambda: 6 * 7).result())'""".formatted(tasks("dask", "scheduler").getFirst()));

        var sums = ranks.lines().filter(line -> line.startsWith("sum 3 net:")).toList();
        assertThat(sums).as(ranks).hasSize(3);
        assertThat(Set.copyOf(sums)).as("one result for each host").hasSize(2);
        assertThat(product).contains("product 42");
    }

    @Test
    void shouldKeepAJobAfterTheSessionThatSubmittedIt() throws Exception {
        slurm("""
                moor_slurm '' sh -c 'sbatch --wrap "touch began; until [ -e go ]; do sleep 0.1; done; touch ~/survived"
                until [ -e began ]; do sleep 0.1; done'
                moor_slurm '' touch go""");

        Await.atMost(Shell.TIMEOUT).until("the job", () -> Files.exists(work.resolve("survived")));
    }

    @Test
    void shouldSubmitFromALoopAndKeepTheNameInAScript() throws Exception {
        var names = slurm("""
                printf 'a\\nb\\n' | while read name; do sbatch -Q --hold -J $name --wrap true; done
                printf '#!/bin/sh\\n#SBATCH --job-name=mine\\ntrue\\n' >$HOME/job.sh; sbatch -Q --hold $HOME/job.sh
                squeue --noheader --format=%j; for name in a b mine; do scancel --name $name; done""");

        assertThat(names.lines()).contains("a", "b", "mine");
    }

    @Test
    void shouldRefuseAnotherTenant() throws Exception {
        var port = slurm("scontrol show config").replaceAll("(?s).*\nSlurmctldPort +=.(\\d+).*", "$1");
        var probe = "for host in %s; do busybox nc -w 3 $host %s -e busybox true && echo open; done; echo done"
                .formatted(String.join(" ", TenantHosts.ADDRESSES), port);

        assertThat(red.run("moor batch run --cpus 0.1 -- sh -c '%s'".formatted(probe)))
                .contains("open");
        assertThat(blue.run("moor batch run --cpus 0.1 -- sh -c '%s'".formatted(probe)))
                .contains("done")
                .doesNotContain("open");
        assertThat(blue.start("moor exec %s -- bin/run sbatch --wrap true"
                                .formatted(tasks("slurm", "controller").getFirst()))
                        .expect(1))
                .doesNotContain("Submitted");
    }

    @Test
    void shouldKeepTheQueueWhenTheControllerRestarts() throws Exception {
        var job = slurm("sbatch --parsable --hold --wrap 'echo kept >kept'").strip();
        var before = tasks("slurm", "controller");

        red.run("moor kill " + before.getFirst());
        Await.atMost(Shell.TIMEOUT)
                .until("a new controller", () -> !List.of(List.of(), before).contains(tasks("slurm", "controller")));
        slurm("scontrol release " + job);

        Await.atMost(Shell.TIMEOUT).until("the job", () -> Files.exists(work.resolve("kept")));
    }

    @Test
    void shouldKeepTheControllerAndAnSrunWhenTheWorkersGrow() throws Exception {
        var controller = tasks("slurm", "controller");
        var srun = red.start("exec </dev/null; . $HOME/functions; "
                + "srun sh -c 'touch waiting; until [ -e grown ]; do sleep 0.1; done; echo outlasted'");
        Await.atMost(Shell.TIMEOUT).until("the job", () -> Files.exists(work.resolve("waiting")));
        var grown = definition.with("{'components': {'worker': {'mem': '1600MiB'}}}");

        red.run("moor run --detach " + grown.write(red.home()));
        slurm("until sbatch --mem 1500 --wrap 'touch grown'; do sleep 1; done");

        assertThat(srun.expect(0)).contains("outlasted");
        assertThat(tasks("slurm", "controller")).isEqualTo(controller);
    }

    @Test
    void shouldRunEveryJobOnceThroughAHundredHandOvers() throws Exception {
        var log = Files.setAttribute(Files.createFile(work.resolve("jobs")), "unix:mode", 0666);
        var expected = new ArrayList<String>();
        var handedOver = new HashSet<String>();
        var daskBefore = tasks("dask", "scheduler");

        for (int round = 0; handedOver.size() < HAND_OVERS; round++) {
            assertThat(round).as("rounds for %d hand-overs", handedOver.size()).isLessThan(HAND_OVERS);
            slurm("srun -N %d true".formatted(WORKERS));
            var before = tasks("slurm", "worker");
            slurm("""
                    sbatch -c 3 -o /dev/null --array=1-%d --wrap 'name=%d.$SLURM_ARRAY_TASK_ID
                    echo start $name >>jobs; sleep 3; echo end $name >>jobs'""".formatted(JOBS_PER_ROUND, round));
            for (int index = 1; index <= JOBS_PER_ROUND; index++) {
                expected.add("start %d.%d".formatted(round, index));
                expected.add("end %d.%d".formatted(round, index));
            }
            blue.run("moor run "
                    + new Example(Example.JSON.createObjectNode().put("id", "rival-" + round))
                            .with("{'kind': 'batch', 'array': %d, 'cpus': 3, 'command': 'sleep 2'}".formatted(WORKERS))
                            .write(blue.home()));
            var after = tasks("slurm", "worker");
            before.stream().filter(worker -> !after.contains(worker)).forEach(handedOver::add);
        }
        Await.atMost(Shell.TIMEOUT)
                .until("an empty queue", () -> slurm("squeue --noheader").isBlank());

        assertThat(Files.readAllLines(log)).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(tasks("dask", "scheduler")).isEqualTo(daskBefore);
        assertThat(red.run("moor describe web")).contains("2 of 2 running");
    }

    /** Runs a script with the shell functions that {@code moor run} has suggested. */
    private static String slurm(String script) throws Exception {
        return red.run("exec </dev/null; . $HOME/functions; " + script);
    }

    private static List<String> tasks(String engine, String component) throws Exception {
        return Example.JSON
                .readTree(red.run("moor describe -o json " + engine))
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("component").asText().equals(component)
                        && task.path("state").asText().equals("TASK_RUNNING"))
                .map(task -> task.path("id").asText())
                .toList();
    }
}

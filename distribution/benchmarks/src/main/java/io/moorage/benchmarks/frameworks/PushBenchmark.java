package io.moorage.benchmarks.frameworks;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.benchmarks.cluster.BenchCluster;
import io.moorage.benchmarks.cluster.BenchGitea;
import io.moorage.benchmarks.report.Figures;
import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Times pushes to a real Gitea, whose webhook starts a release. The repository's polling is too slow to help. */
public record PushBenchmark(BenchCluster cluster, BenchGitea gitea, Report report, int count) {
    private static final int POLLS_MAX = 6_000;
    private static final int POLL_MILLIS = 20;

    private static final List<Stage> STAGES = List.of(
            new Stage("Push", "git push"),
            new Stage("Notice", "webhook, and reading the branches"),
            new Stage("Checkout", "checkout and upload"),
            new Stage("Release", "release, start, health check and proxy"));

    private record Stage(String field, String title) {}

    /** Measures with the default warm-up and without any. */
    public void measure() throws IOException, InterruptedException {
        var master = cluster.master();
        try (var page = new RoutedPage(cluster)) {
            RoutedPage.write(gitea.workTree(), "health: /", "first");
            var first = gitea.commit();
            gitea.push();
            createRepository();
            awaitPhase(master, first, Set.of("SUCCEEDED"));
            pushes(master, page, "pushed", "A pushed line until it serves", "health: /");
            pushes(
                    master,
                    page,
                    "pushedWithoutWarmup",
                    "The same with 'warmup: 0s'",
                    "health: /, update: {warmup: 0s}");
        }
    }

    private void createRepository() throws IOException {
        cluster.moor("settings", "set", "public-url=" + cluster.endpoint().url());
        setSecret("git-token", gitea.tokenFile());
        setSecret("git-ca", gitea.certificateFile());
        var file = Files.writeString(cluster.folder().resolve("page.yaml"), """
            {moorage: 1, kind: repository, id: page, url: "%s", token: {secret: git-token}, ca: {secret: git-ca},
             path: deploy, include: [src], branches: {main: {}}, poll: 1h}
            """.formatted(gitea.repositoryUrl()));
        cluster.moor("run", file.toString());
    }

    private void setSecret(String name, Path file) throws IOException {
        cluster.master()
                .put(
                        "/moorage/v1/secrets/" + name,
                        Json.object().put("value", Files.readString(file).strip()))
                .orFail("Cannot set the benchmark's secret.", "Run the benchmark again.");
    }

    private void pushes(MasterClient master, RoutedPage page, String field, String title, String fields)
            throws IOException, InterruptedException {
        var total = new Figures();
        var stages = Stream.generate(Figures::new).limit(STAGES.size()).toList();
        for (int round = 1; round <= count; round++) {
            var ends = push(master, page, fields, "%s %d.".formatted(field, round));
            total.add(ends[STAGES.size()] - ends[0]);
            for (int i = 0; i < STAGES.size(); i++) {
                stages.get(i).add(ends[i + 1] - ends[i]);
            }
            report.progress("pushes", round, count);
        }
        report.latency(field, title, total);
        for (int i = 0; i < STAGES.size(); i++) {
            report.latency(field + STAGES.get(i).field(), "- " + STAGES.get(i).title(), stages.get(i));
        }
    }

    /** Returns the time of the start, and of each stage's end. */
    private long[] push(MasterClient master, RoutedPage page, String fields, String text)
            throws IOException, InterruptedException {
        RoutedPage.write(gitea.workTree(), fields, text);
        var commit = gitea.commit();
        long start = System.nanoTime();
        gitea.push();
        long[] ends = {
            start,
            System.nanoTime(),
            awaitPhase(master, commit, Set.of("CHECKOUT", "RELEASING", "SUCCEEDED")),
            awaitPhase(master, commit, Set.of("RELEASING", "SUCCEEDED")),
            await(master, () -> page.serves("page.test", text))
        };
        awaitPhase(master, commit, Set.of("SUCCEEDED"));
        return ends;
    }

    private static long awaitPhase(MasterClient master, String commit, Set<String> phases) throws InterruptedException {
        return await(master, () -> {
            var target = repository(master).at("/status/targets/0");
            if (target.path("phase").asText().equals("FAILED")) {
                throw failure(target);
            }
            return target.path("commit").asText().equals(commit)
                    && phases.contains(target.path("phase").asText());
        });
    }

    /** Returns the time at which the condition holds. */
    private static long await(MasterClient master, BooleanSupplier condition) throws InterruptedException {
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            if (polls == POLLS_MAX) {
                throw failure(repository(master).path("status"));
            }
            Thread.sleep(POLL_MILLIS);
        }
        return System.nanoTime();
    }

    private static FailedException failure(JsonNode status) {
        return FailedException.refused(
                "The push was not deployed.", status.toString(), "Use --data DIR to keep the logs.");
    }

    private static JsonNode repository(MasterClient master) {
        return master.get("/moorage/v1/workloads/repository/page").json();
    }
}

package io.moorage.replay.rehearsal;

import io.moorage.cli.client.Json;
import io.moorage.protocol.json.RecordReader;
import io.moorage.replay.history.History;
import io.moorage.replay.history.PastTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Builds histories for tests. Agents have 4 CPUs. */
public final class Histories {
    private final List<History.Change> changes = new ArrayList<>();
    private final List<PastTask> tasks = new ArrayList<>();
    private PastTask.Terms terms = PastTask.Terms.NONE;
    private Optional<PastTask.Use> use = Optional.empty();
    private Optional<Double> launched = Optional.empty();

    public Histories(int agents) {
        IntStream.range(0, agents).forEach(i -> change(0, "agent", "a" + i, Map.of("cpus", 4.0, "mem", 4096.0)));
    }

    public Histories change(double at, String type, String subject, Map<String, Double> amounts) {
        changes.add(new History.Change(at, type, subject, amounts, Map.of("hostname", subject)));
        return this;
    }

    /** Sets the terms of the next tasks, as JSON with single quotes. */
    public Histories terms(String json) {
        terms = RecordReader.REQUEST.read(Json.read(json.replace('\'', '"')), PastTask.Terms.class);
        return this;
    }

    public Histories using(double cpus) {
        use = Optional.of(new PastTask.Use(List.of(cpus), List.of(100.0)));
        return this;
    }

    public Histories launchedAt(double seconds) {
        launched = Optional.of(seconds);
        return this;
    }

    /** The workload is named after its role. */
    public Histories job(String role, int count, double cpus, double submitted, double seconds) {
        return add(count, task("batch", role, cpus, submitted, seconds, "finished"));
    }

    public Histories service(int count, double cpus, double submitted, double seconds, String outcome) {
        return add(count, task("service", "web", cpus, submitted, seconds, outcome));
    }

    public PastTask task(String kind, String role, double cpus, double submitted, double seconds, String outcome) {
        return new PastTask(
                kind,
                role,
                role,
                Map.of("cpus", cpus, "mem", 256.0),
                submitted,
                launched,
                seconds,
                outcome,
                Optional.of(terms),
                use);
    }

    public Histories add(int count, PastTask task) {
        tasks.addAll(Collections.nCopies(count, task));
        return this;
    }

    public History build() {
        return new History(
                History.Header.plain(
                        tasks.stream().mapToDouble(PastTask::end).max().orElse(0), List.of()),
                changes,
                tasks);
    }

    public Scenario scenario() {
        return new Scenario(build());
    }
}

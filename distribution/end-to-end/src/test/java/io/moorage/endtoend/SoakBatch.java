package io.moorage.endtoend;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Submits arrays, revocable arrays, gangs and workflows, with the promises of {@link SoakJobs}. */
final class SoakBatch implements SoakActivity {
    static final int SIZE = 3;
    private static final List<String> SHAPES = List.of("array", "gang", "workflow", "revocable");

    private final SoakJobs jobs;
    private final RunLog log;
    private int submitted;

    SoakBatch(ClusterApi api, RunLog log) {
        jobs = new SoakJobs(api, log);
        this.log = log;
    }

    @Override
    public void start() {
        step();
    }

    @Override
    public void step() {
        var shape = SHAPES.get(submitted % SHAPES.size());
        var id = shape + submitted++;
        var command = log.command("$MOORAGE_JOB/$MOORAGE_INDEX") + "; sleep 2";
        var tasks = shape.equals("workflow")
                ? """
                "steps": [{"name": "first", "command": "%s; echo made >out", "outputs": ["out"]},
                  {"name": "last", "after": ["first"], "array": %d, "command": "%s; grep made inputs/first/out"}]
                """.formatted(command, SIZE, command)
                : "\"array\": %d, \"gang\": %b, \"command\": \"%s\"".formatted(SIZE, shape.equals("gang"), command);
        var name = shape.equals("workflow") ? id + "--last" : id;
        var keys = IntStream.range(0, SIZE).mapToObj(index -> name + "/" + index);
        var first = shape.equals("workflow") ? Stream.of(id + "--first/0") : Stream.<String>empty();
        jobs.submit(
                id,
                "\"revocable\": %b, %s".formatted(shape.equals("revocable"), tasks),
                Stream.concat(first, keys).toList());
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(4);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        jobs.verify(damage);
    }

    @Override
    public String summary() {
        return jobs.summary("batch");
    }
}

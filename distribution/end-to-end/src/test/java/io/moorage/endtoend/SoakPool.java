package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/** Submits one job at a time that fits only a rented machine. The pool must rent exactly one for it, run it once, and return the machine. */
final class SoakPool implements SoakActivity {
    private final TestHost operator;
    private final ClusterApi api;
    private final SpareCloud cloud;
    private final RunLog log;
    private final Progress returned = new Progress();
    private int submitted;

    SoakPool(TestHost operator, ClusterApi api, SpareCloud cloud, RunLog log) {
        this.operator = operator;
        this.api = api;
        this.cloud = cloud;
        this.log = log;
    }

    /** The type is interruptible, which keeps the other activities off its machines. A surplus machine would be allowed. */
    @Override
    public void start() {
        var definition = """
                {"kind": "pool", "id": "burst", "provider": "command", "settings": %s, "runtimes": ["process"],
                 "types": [{"name": "spot", "resources": {"cpus": 6, "mem": 1024, "disk": 1024}, "pricePerHour": 1, "interruptible": true}],
                 "min": 0, "max": 2, "idleSeconds": 10}""".formatted(cloud.settings());
        operator.with("POOL", definition).output("moor run --detach - <<<\"$POOL\"");
    }

    @Override
    public void step() {
        var id = "rented" + submitted++;
        api.submit(id, """
                "array": 1, "cpus": 5, "mem": 32, "interruptible": true, "command": "%s; sleep 5"
                """.formatted(log.command(id)));
        api.awaitSuccess(id);
        Outages.AWAIT_LONG.until("the machine of %s is returned".formatted(id), cloud::running, List::isEmpty);

        assertThat(log.runs()).as("runs on rented machines").hasSize(submitted);
        try {
            assertThat(cloud.created()).as("rented machines").hasSize(submitted);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        returned.advance();
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(40);
    }

    /** A cycle is longer than a round, so the steps do the checking. */
    @Override
    public void verify(SoakFault.Damage damage) {
        FaultCluster.await("a machine is rented and returned", () -> returned.count() > 0);
    }

    @Override
    public String summary() {
        return returned.count() + " machines rented and returned";
    }
}

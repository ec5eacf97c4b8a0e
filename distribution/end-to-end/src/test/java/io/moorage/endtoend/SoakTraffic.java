package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Requests the service that {@link SoakServices} upgrades, through the proxy. */
final class SoakTraffic implements SoakActivity {
    private static final String REQUEST =
            "curl -sS --max-time 30 %s:%d".formatted(MultiHostCluster.GATEWAY, SoakServices.PORT);

    private final TestHost client;
    private final List<String> failures = new ArrayList<>();
    private int requests;
    private int excused;

    SoakTraffic(TestHost client) {
        this.client = client;
    }

    @Override
    public void start() {
        client.await(REQUEST, "served");
    }

    @Override
    public synchronized void step() {
        var response = client.run(REQUEST).output();
        requests++;
        if (!response.equals("served\n")) {
            failures.add(Instant.now() + ": " + response);
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofMillis(250);
    }

    @Override
    public synchronized void verify(SoakFault.Damage damage) {
        if (damage.requests()) {
            client.await(REQUEST, "served");
            excused += failures.size();
            failures.clear();
        }
        assertThat(failures).as("failed requests").isEmpty();
    }

    @Override
    public synchronized String summary() {
        return "%d proxy requests, of which %d failed while the proxy or a host was down".formatted(requests, excused);
    }
}

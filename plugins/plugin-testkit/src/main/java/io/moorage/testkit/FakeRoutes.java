package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.scheduler.SchedulerCall.PublishRoutes;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The routes that a scheduler has published. */
final class FakeRoutes {
    final Map<String, RoutedWorkload> published = new TreeMap<>();
    private final Set<String> unconfirmed = new HashSet<>();

    void subscribed() {
        unconfirmed.addAll(published.keySet());
    }

    void apply(FrameworkInfo framework, PublishRoutes call) {
        assertThat(RoutedWorkload.publishedBy(framework))
                .as("a framework that publishes routes has the label %s", RoutedWorkload.LABEL)
                .isTrue();
        call.removed().forEach(published::remove);
        for (var workload : call.changed()) {
            published.put(workload.name(), workload);
            unconfirmed.remove(workload.name());
        }
        if (call.complete()) {
            unconfirmed.forEach(published::remove);
            unconfirmed.clear();
        }
    }
}

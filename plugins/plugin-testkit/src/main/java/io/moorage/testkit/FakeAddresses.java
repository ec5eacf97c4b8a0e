package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The services that a scheduler has published. A call that the master would ignore fails the test. */
final class FakeAddresses {
    private final Map<String, ServiceAddresses> services = new TreeMap<>();
    private final Set<String> unconfirmed = new HashSet<>();

    SortedMap<String, ServiceAddresses> services() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(services));
    }

    void requireQueue(String name) {
        assertThat(services).as("the published services").containsKey(name);
        assertThat(Objects.requireNonNull(services.get(name)).ports())
                .as("agents count only the connections to ports with a queue")
                .anyMatch(port -> port.queue().isPresent());
    }

    void subscribed() {
        unconfirmed.addAll(services.keySet());
    }

    void apply(FrameworkInfo framework, PublishAddresses call) {
        assertThat(ServiceAddresses.publishedBy(framework))
                .as("a framework that publishes addresses has the label %s", ServiceAddresses.LABEL)
                .isTrue();
        call.removed().forEach(services::remove);
        for (var service : call.changed()) {
            assertThat(framework.roles())
                    .as("the roles of the framework that publishes %s", service.name())
                    .contains(service.role());
            services.put(service.name(), service);
            unconfirmed.remove(service.name());
        }
        if (call.complete()) {
            unconfirmed.forEach(services::remove);
            unconfirmed.clear();
        }
    }
}

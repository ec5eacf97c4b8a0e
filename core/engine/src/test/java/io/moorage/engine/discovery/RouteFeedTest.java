package io.moorage.engine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.discovery.RouteStatus;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.scheduler.SchedulerCall.PublishRoutes;
import io.moorage.api.scheduler.SchedulerCall.ReportRoutes;
import io.moorage.api.scheduler.SchedulerEvent.RoutesPublished;
import io.moorage.api.scheduler.SchedulerEvent.RoutesReported;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RouteFeedTest {
    private final Scene scene = new Scene();
    private final FakeFramework catalog = new FakeFramework(scene, "catalog")
            .labelled(PluginLabels.CATALOG, "/catalog")
            .subscribe();
    private final FakeFramework crews = publisher("crew");

    @Test
    void shouldRemoveWhatAPublisherDoesNotRepeatAfterItsRestart() {
        publish(crews, true, workload("a", "shop", 1), workload("b", "shop", 1));
        crews.stop().subscribe();
        catalog.stop().subscribe();
        assertThat(listed()).containsExactly("crew:a", "crew:b");
        assertThat(catalog.heard(RoutesPublished.class).getLast().awaited()).contains(List.of(crews.id()));

        publish(crews, true, workload("b", "shop", 1));

        assertThat(listed()).containsExactly("crew:b");
        assertThat(catalog.heard(RoutesPublished.class).getLast().awaited()).contains(List.of());
    }

    @Test
    void shouldLetNoOtherPluginChangeOrReportAWorkload() {
        var other = publisher("other");
        var status = new RouteStatus("crew:a", List.of("http://a"), List.of(), false, true);
        publish(crews, true, workload("a", "shop", 1));

        other.call(new PublishRoutes(List.of(workload("a", "bank", 1)), List.of("crew:a"), true));
        other.call(new ReportRoutes(List.of(status)));
        assertThat(problems(other)).singleElement().asString().contains("another plugin");
        assertThat(crews.heard(RoutesReported.class)).isEmpty();

        catalog.call(new ReportRoutes(List.of(status)));
        assertThat(listed()).containsExactly("crew:a");
        assertThat(crews.heard(RoutesReported.class)).containsExactly(new RoutesReported(List.of(status)));
    }

    @Test
    void shouldLimitEachTeamAndSendItsWorkloadsInSeveralEvents() {
        var large = IntStream.range(0, 100)
                .mapToObj(i -> workload("w" + i, "shop/w" + i, RoutedWorkload.ADDRESSES_MAX))
                .toArray(RoutedWorkload[]::new);

        publish(crews, false, large);
        publish(crews, true, workload("small", "bank", 1));

        assertThat(problems(crews)).isNotEmpty().allMatch(problem -> problem.contains("role 'shop' would exceed"));
        assertThat(listed()).hasSize(101 - problems(crews).size()).contains("crew:small");
        assertThat(catalog.heard(RoutesPublished.class))
                .allMatch(event -> event.changed().size() < 10);
    }

    @Test
    void shouldRefuseAWorkloadThatIsTooLargeToStore() {
        var settings = new RoutedWorkload.Settings(
                "", true, List.of(), "", false, false, List.of("g".repeat(RoutedWorkload.BYTES_MAX)));
        var port = new RoutedWorkload.Port(List.of(RoutedWorkload.Route.parse("a.test", "")), settings, List.of());

        publish(crews, true, new RoutedWorkload("crew", "a", Role.DEFAULT, false, List.of(port), Optional.empty()));

        assertThat(listed()).isEmpty();
        assertThat(problems(crews)).singleElement().asString().contains("they exceed");
    }

    private FakeFramework publisher(String name) {
        return new FakeFramework(scene, name)
                .labelled(RoutedWorkload.LABEL, "true")
                .subscribe();
    }

    private static void publish(FakeFramework framework, boolean complete, RoutedWorkload... workloads) {
        framework.call(new PublishRoutes(List.of(workloads), List.of(), complete));
    }

    private static RoutedWorkload workload(String id, String role, int tasks) {
        var port = new RoutedWorkload.Port(
                List.of(RoutedWorkload.Route.parse(id + ".example.org", "")),
                RoutedWorkload.Settings.DEFAULT,
                IntStream.rangeClosed(1, tasks)
                        .mapToObj(i -> new Address("10.0.0.1", i))
                        .toList());
        return new RoutedWorkload("crew", id, new Role(role), false, List.of(port), Optional.empty());
    }

    private Set<String> listed() {
        var names = new TreeSet<String>();
        for (var event : catalog.heard(RoutesPublished.class)) {
            event.removed().forEach(names::remove);
            event.changed().forEach(entry -> names.add(entry.workload().name()));
        }
        return names;
    }

    private static List<String> problems(FakeFramework publisher) {
        return publisher.heard(RoutesReported.class).stream()
                .flatMap(event -> event.workloads().stream())
                .flatMap(status -> status.problems().stream())
                .toList();
    }
}

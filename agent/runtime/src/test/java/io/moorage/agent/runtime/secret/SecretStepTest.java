package io.moorage.agent.runtime.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.agent.runtime.launch.LaunchPipeline;
import io.moorage.api.AgentId;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.template.FileTemplate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretStepTest {
    private static final ContainerId ID = new ContainerId("c");

    @TempDir
    private Path home;

    private final AddressBook book = new AddressBook();
    private final BlockingQueue<ContainerEvent> events = new LinkedBlockingQueue<>();
    private final FileUpdates updates = new FileUpdates(book);
    private ContainerConfig config;
    private Containerizer runtime;

    @BeforeEach
    void launchWithoutAddresses() throws InterruptedException {
        updates.connect(id -> Optional.of(new Role("shop")), (id, paths) -> true);
        runtime = LaunchPipeline.of(new FakeRuntime(), new TaskSecrets(home, HostUsers.agentAlone(), updates).step());
        runtime.recover(List.of(), events::add);
        var file = FileTemplate.file("{{range /db}}{{.host}}{{end}}", Optional.empty());
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .configFiles(new TreeMap<>(Map.of("f", file)))
                .build();
        config = new ContainerConfig(
                ID, new FrameworkId("f"), task, home.resolve("c").toString(), new TreeMap<>(), "token");
        runtime.launch(config);

        assertThat(events.poll(1, TimeUnit.MINUTES))
                .isEqualTo(new ContainerEvent.Progress(
                        ID, "Preparing (secrets): Waiting for the master to send the addresses of services."));
    }

    @AfterEach
    void close() {
        runtime.close();
        new SecretFiles(home).retain(List.of());
    }

    private ContainerEvent outcome() throws InterruptedException {
        var event = events.poll(1, TimeUnit.MINUTES);
        return event instanceof ContainerEvent.Progress ? outcome() : event;
    }

    @Test
    void shouldStartOnceTheAddressesHaveArrived() throws InterruptedException {
        var port = new ServiceAddresses.Port("", List.of(), List.of(new ServiceAddresses.Address("h", 1)));

        book.replace(List.of(new ServiceAddresses("/db", new Role("shop"), List.of(), List.of(port))));

        assertThat(outcome()).isInstanceOf(ContainerEvent.Started.class);
        assertThat(home.resolve("c/f")).hasContent("h");
    }

    @Test
    void shouldNeverWriteASampleIntoAFile() throws InterruptedException {
        var needs = new LinkedBlockingQueue<Set<String>>();
        book.sendNeedsTo(needs::add);
        assertThat(needs.take()).isEmpty();
        book.update(List.of(db("a")), List.of(), Set.of("/db"));
        assertThat(needs.poll(1, TimeUnit.MINUTES)).containsExactly("/db");

        book.update(List.of(db("a", "b")), List.of(), Set.of());

        assertThat(outcome()).isInstanceOf(ContainerEvent.Started.class);
        assertThat(home.resolve("c/f")).hasContent("ab");
    }

    @Test
    void shouldKeepTheLastAddressesOfAFileWhileThereIsOnlyASample() throws InterruptedException {
        book.replace(List.of(db("a", "b")));
        assertThat(outcome()).isInstanceOf(ContainerEvent.Started.class);
        var services = updates.awaitServices(config);

        book.update(List.of(db("c")), List.of(), Set.of("/db"));
        assertThat(services.apply("/db")).contains(db("a", "b"));

        book.update(List.of(db("c", "d")), List.of(), Set.of());
        assertThat(services.apply("/db")).contains(db("c", "d"));
    }

    @Test
    void shouldStopFollowingForATaskThatIsKilledWhileItWaits() throws InterruptedException {
        var needs = new LinkedBlockingQueue<Set<String>>();
        book.sendNeedsTo(needs::add);
        assertThat(needs.take()).isEmpty();
        book.update(List.of(db("a")), List.of(), Set.of("/db"));
        assertThat(needs.poll(1, TimeUnit.MINUTES)).containsExactly("/db");

        runtime.signal(ID, 15);

        assertThat(outcome()).isInstanceOf(ContainerEvent.Exited.class);
        assertThat(needs.poll(1, TimeUnit.MINUTES)).isEmpty();
    }

    private static ServiceAddresses db(String... hosts) {
        var addresses = Stream.of(hosts)
                .map(host -> new ServiceAddresses.Address(host, 1))
                .toList();
        var port = new ServiceAddresses.Port("", List.of(), addresses);
        return new ServiceAddresses("/db", new Role("shop"), List.of(), List.of(port));
    }

    @Test
    void shouldFailTheLaunchIfTheServiceLacksThePort() throws InterruptedException {
        book.replace(List.of(new ServiceAddresses("/db", new Role("shop"), List.of(), List.of())));

        assertThat(outcome())
                .isInstanceOf(ContainerEvent.Failed.class)
                .asString()
                .contains("file 'f': line 1 must name a TCP port of '/db'");
    }

    @Test
    void shouldKillATaskThatWaits() throws InterruptedException {
        runtime.signal(ID, 15);

        assertThat(outcome()).isInstanceOf(ContainerEvent.Exited.class);
    }

    private static final class FakeRuntime implements Containerizer {
        private ContainerListener listener;

        @Override
        public String name() {
            return "fake";
        }

        @Override
        public boolean accepts(ContainerConfig config) {
            return true;
        }

        @Override
        public void recover(List<ContainerConfig> known, ContainerListener events) {
            listener = events;
        }

        @Override
        public void launch(ContainerConfig config) {
            listener.on(new ContainerEvent.Started(config.containerId(), 1, ""));
        }

        @Override
        public void signal(ContainerId id, int signal) {}

        @Override
        public void remove(ContainerId id) {}

        @Override
        public void close() {}
    }
}

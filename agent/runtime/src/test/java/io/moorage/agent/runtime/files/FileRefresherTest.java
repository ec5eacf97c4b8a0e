package io.moorage.agent.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.template.FileTemplate;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileRefresherTest {
    private static final ContainerId ID = new ContainerId("c");
    private static final Map<String, ConfigFile> FILES = Map.of(
            "web", FileTemplate.file("{{range /web}}{{.host}}{{else}}-{{end}}", Optional.empty()),
            "db", FileTemplate.file("{{range /db}}{{.host}}{{else}}-{{end}}", Optional.of(new ConfigFile.Restart())));

    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final Map<String, Optional<Blob>> digests = new HashMap<>();
    private String failing = "";
    private AddressBook book;
    private FileRefresher refresher;

    private final FileStore store = new FileStore() {
        @Override
        public void write(String path, Blob content) throws IOException {
            record(path + "=" + content.toUtf8());
        }

        @Override
        public void changed(List<String> paths) throws IOException {
            record(paths.toString());
        }

        @Override
        public Optional<Blob> digest(String path) {
            return digests.get(path);
        }

        @Override
        public void saveDigest(String path, Optional<Blob> digest) {
            digests.put(path, digest);
        }
    };

    @BeforeEach
    void launch() throws IOException {
        startAgent();
        book.replace(List.of(service("/web", "shop", "a")));
        templates().create();
        assertThat(pass()).containsExactly("db=-", "web=a");
    }

    private void record(String event) throws IOException {
        if (event.equals(failing)) {
            throw new IOException("no space");
        }
        events.add(event);
    }

    private void startAgent() {
        timers.clear();
        book = new AddressBook();
        refresher = FileRefresher.following(book, (delay, work) -> timers.add(work));
        refresher.watch(ID, templates());
    }

    private TaskTemplates templates() {
        return new TaskTemplates(FILES, Map.of(), name -> book.find(name, new Role("shop/front")), store);
    }

    private static ServiceAddresses service(String name, String role, String host) {
        var port = new ServiceAddresses.Port("", List.of(), List.of(new ServiceAddresses.Address(host, 1)));
        return new ServiceAddresses(name, new Role(role), List.of(), List.of(port));
    }

    private void publish(String name, String host) {
        book.change(List.of(service(name, "shop", host)), List.of());
    }

    private List<String> pass() {
        assertThat(timers).hasSizeLessThanOrEqualTo(1);
        Optional.ofNullable(timers.poll()).ifPresent(Runnable::run);
        var taken = List.copyOf(events);
        events.clear();
        return taken;
    }

    @Test
    void shouldCombineChangesIntoOneWriteAndOneReport() {
        publish("/web", "b");
        publish("/web", "c");
        publish("/db", "d");

        assertThat(pass()).containsExactly("db=d", "web=c", "[db, web]");
        assertThat(pass()).isEmpty();
        assertThat(timers).isEmpty();
    }

    @Test
    void shouldDoNothingForUnchangedContentAHiddenServiceOrATerminatedTask() {
        publish("/web", "b");
        publish("/web", "a");
        book.change(List.of(service("/db", "bank", "d")), List.of());
        assertThat(pass()).isEmpty();

        publish("/web", "b");
        refresher.unwatch(ID);
        assertThat(pass()).isEmpty();
    }

    @Test
    void shouldKeepFilesAfterAnAgentRestartUntilAddressesArrive() {
        startAgent();
        assertThat(pass()).isEmpty();

        book.replace(List.of(service("/web", "shop", "a")));
        assertThat(pass()).isEmpty();

        startAgent();
        book.replace(List.of());
        assertThat(pass()).containsExactly("web=-", "[web]");
    }

    @Test
    void shouldRepeatAnUnreportedChangeAndAPendingRestartAfterAnAgentRestart() {
        publish("/db", "d");
        pass();
        failing = "[web]";
        publish("/web", "b");
        assertThat(pass()).containsExactly("web=b");

        failing = "";
        startAgent();
        book.replace(List.of(service("/web", "shop", "a"), service("/db", "shop", "d")));

        assertThat(pass()).containsExactly("db=d", "web=a", "[db, web]");
    }

    @Test
    void shouldRetryAFailedWriteWithoutDelayingOtherFiles() {
        failing = "web=b";
        publish("/web", "b");
        publish("/db", "d");
        assertThat(pass()).containsExactly("db=d", "[db]");

        failing = "";

        assertThat(pass()).containsExactly("web=b", "[web]");
    }

    @Test
    void shouldKeepAFileThatCannotBeRendered() {
        book.change(List.of(new ServiceAddresses("/db", new Role("shop"), List.of(), List.of())), List.of());
        publish("/web", "b");

        assertThat(pass()).containsExactly("web=b", "[web]");
    }
}

package io.moorage.agent.runtime.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.files.FileRefresher;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.SecretReference;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The poller, the refresher and the files on tmpfs together, with a timer that the test runs. */
class FollowedSecretsTest {
    private static final ContainerId ID = new ContainerId("c");
    private static final SecretReference SIGNALS = followed("a", new ConfigFile.Signal(1));
    private static final SecretReference RESTARTS = followed("b", new ConfigFile.Restart());

    @TempDir
    private Path home;

    private final Map<String, String> store = new HashMap<>(Map.of("a", "a1", "b", "b1"));
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> reported = new ArrayList<>();
    private Instant version = Instant.EPOCH;
    private boolean queueFull;
    private int reads;
    private SecretFiles memory;
    private ContainerConfig config;

    private static SecretReference followed(String name, ConfigFile.OnChange onChange) {
        return new SecretReference(name, Optional.empty(), Optional.empty(), Optional.of(onChange), Optional.empty());
    }

    @BeforeEach
    void launch() throws IOException {
        var inserted = Map.of("a", SIGNALS, "fixed", new SecretReference("a", Optional.empty()));
        var template = new ConfigFile(
                "{{secret a}} {{secret fixed}}", true, new TreeMap<>(inserted), List.of(), Optional.empty());
        var task = TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                .secretFiles(new TreeMap<>(Map.of("a", SIGNALS, "b", RESTARTS)))
                .configFiles(new TreeMap<>(Map.of("conf", template)))
                .build();
        config = new ContainerConfig(ID, new FrameworkId("f"), task, home.toString(), new TreeMap<>(), "token");
        memory = new SecretFiles(home);
        var secrets = ResolvedSecrets.of(config, resolve(config, task.secretReferences()));
        var files = new ContainerFiles(config, memory, new FileUpdates(new AddressBook()));
        var mounted = new TreeMap<>(secrets.files());
        mounted.putAll(files.mounted());
        var entries = files.entries(secrets.inserted());
        entries.putAll(FollowedSecrets.entries(secrets.followed()));
        memory.write(config, mounted, entries, Optional.empty());
        files.templates(name -> Optional.empty()).create();
        startAgent();
    }

    @AfterEach
    void deleteFiles() {
        memory.delete(ID);
    }

    private void startAgent() {
        timers.clear();
        var book = new AddressBook();
        book.replace(List.of());
        var updates = new FileUpdates(book);
        updates.connect(id -> Optional.empty(), (id, paths) -> !queueFull && reported.addAll(paths));
        FileRefresher.Timer timer = (delay, work) -> timers.add(work);
        var refresher = FileRefresher.following(book, timer);
        var files = new ContainerFiles(config, memory, updates);
        var templates = files.templates(name -> Optional.empty());
        refresher.watch(ID, templates);
        var task = new TaskKey(config.frameworkId(), config.task().taskId());
        new SecretPoller(this::resolve, () -> Map.of(task, List.of(version, version)), timer).watch(config, values -> {
            files.followed().receive(values);
            refresher.invalidate(templates::equals);
        });
    }

    private List<Blob> resolve(ContainerConfig container, List<SecretReference> references) throws IOException {
        reads++;
        if (!references.stream().map(SecretReference::name).allMatch(store::containsKey)) {
            throw new IOException("It does not exist.");
        }
        return references.stream()
                .map(secret -> Blob.utf8(store.get(secret.name())))
                .toList();
    }

    private void set(String name, String value) {
        store.put(name, value);
        version = version.plusSeconds(1);
    }

    /** Runs the timers for several polls, and returns what was reported to the engine. */
    private List<String> run() {
        reported.clear();
        for (int i = 0; i < 20; i++) {
            timers.removeFirst().run();
        }
        return reported;
    }

    private String file(String path) throws IOException {
        return memory.read(ID, path).toUtf8();
    }

    @Test
    void shouldRewriteOnlyTheUsesThatFollowAndReportOnce() throws IOException {
        set("a", "2");
        assertThat(run()).containsExactly("conf", "secret 'a'");
        assertThat(List.of(file("a"), file("conf"))).containsExactly("2", "2 a1");

        startAgent();
        assertThat(run()).isEmpty();
    }

    @Test
    void shouldIgnoreAnEqualValueAndReadNothingForAnEqualVersion() {
        set("a", "a1");
        assertThat(run()).isEmpty();

        reads = 0;
        run();
        assertThat(reads).isZero();
    }

    @Test
    void shouldPollOnlyWhileATaskFollowsASecret() {
        var polls = new AtomicInteger();
        var due = new ArrayList<Runnable>();
        TaskSecrets.Versions versions = () -> {
            polls.incrementAndGet();
            return Map.of();
        };
        var poller = new SecretPoller(this::resolve, versions, (delay, work) -> due.add(work));
        var fixed = TaskInfo.builder(new TaskId("fixed"), new AgentId("a"))
                .secretFiles(new TreeMap<>(Map.of("a", new SecretReference("a", Optional.empty()))))
                .build();
        var other = new ContainerConfig(
                new ContainerId("d"), config.frameworkId(), fixed, home.toString(), new TreeMap<>(), "token");

        poller.watch(other, values -> {});
        assertThat(due).isEmpty();

        poller.watch(config, values -> {});
        due.removeFirst().run();
        poller.unwatch(ID);
        due.removeFirst().run();
        assertThat(due).isEmpty();
        assertThat(polls).hasValue(2);

        poller.watch(config, values -> {});
        assertThat(due).hasSize(1);
    }

    @Test
    void shouldKeepARemovedSecretAndStillFollowTheOthers() throws IOException {
        store.remove("a");
        set("b", "b2");
        assertThat(run()).containsExactly("secret 'b'");
        assertThat(List.of(file("a"), file("b"), file("conf"))).containsExactly("a1", "b1", "a1 a1");
    }

    @Test
    void shouldRepeatARestartAndAnUnreportedChangeInTheNextRunOfTheAgent() {
        set("b", "b2");
        assertThat(run()).containsExactly("secret 'b'");
        queueFull = true;
        set("a", "a2");
        assertThat(run()).isEmpty();

        queueFull = false;
        startAgent();

        assertThat(run()).contains("secret 'a'", "secret 'b'");
    }
}

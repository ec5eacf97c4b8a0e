package io.moorage.agent.runtime.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.agent.runtime.forwarder.ForwarderDirectory;
import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.api.ContainerId;
import io.moorage.api.ImageSettings;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameStateTest {
    private static final Role RED = new Role("red");
    private static final Role BLUE = new Role("blue");
    private static final ContainerId TASK = new ContainerId("task");

    private final AddressBook book = new AddressBook();

    @TempDir
    Path directory;

    private NameState state;
    private Path hosts;

    @BeforeEach
    void startTask() throws IOException {
        Files.writeString(directory.resolve("original"), "127.0.0.1 localhost\n");
        book.replace(List.of(service("/red/db", RED), service("/blue/db", BLUE), service("/blue/api", BLUE, RED)));
        state = state(book);
        hosts = state.shareHostsFile(TASK, RED);
        state.change(TASK, RED, task -> task.withCaller(new ForwardingTable.User(0)));
    }

    @Test
    void shouldListOnlyWhatTheRoleMaySee() throws IOException {
        assertThat(names()).containsExactly("localhost", "api.blue.moorage", "db.red.moorage");
        assertThat(state.table().orElseThrow().routes()).hasSize(2);

        book.change(List.of(service("/blue/api", BLUE)), List.of());
        state.refreshHostsFiles();

        assertThat(names()).containsExactly("localhost", "db.red.moorage");
        assertThat(state.table().orElseThrow().views().get("red")).hasSize(1);
    }

    @Test
    void shouldChangeNothingAfterARestartUntilALeaderHasSentTheServices() throws IOException {
        state.change(TASK, RED, task -> task.withPid(7).withCaller(new Network(4026532000L, "/a b/net")));
        var before = names();
        var emptyBook = new AddressBook();

        var restarted = state(emptyBook);
        restarted.refreshHostsFiles();

        assertThat(restarted.table()).isEmpty();
        assertThat(names()).isEqualTo(before);
        assertThat(restarted.tasks()).isEqualTo(state.tasks());
        emptyBook.replace(book.services().orElseThrow().values());
        assertThat(restarted.table()).isEqualTo(state.table());
    }

    @ParameterizedTest
    @CsvSource({"/red/, api.blue.moorage", "/red, api.blue.moorage", "/, ''", "no group, ''"})
    void shouldHideAGroupExceptItsAliasesFromTheFileAndTheForwarder(String hidden, String outside) throws IOException {
        book.change(List.of(service("/red/web", RED), service("/red/api", RED)), List.of());
        var web = new ContainerId("web");
        var names = new TreeMap<>(Map.of("api", "/red/api", "theirs", "/blue/db"));
        var aliases = Aliases.of(
                new ImageSettings(false, false, List.of(), List.of(), names, Optional.of(hidden)), "/red/web");
        state.change(web, RED, task -> task.withAliases(aliases).withCaller(new Network(7, "/net")));
        hosts = state.copyHostsFile(web, RED, directory.resolve("original"));
        var expected = Stream.of("api.red.moorage", "web.red.moorage", outside)
                .filter(name -> !name.isEmpty())
                .toList();

        book.change(List.of(service("/red/later", RED)), List.of());
        var restarted = state(book);
        restarted.refreshHostsFiles();

        assertThat(names()).filteredOn(name -> name.contains(".")).containsExactlyInAnyOrderElementsOf(expected);
        var views = restarted.table().orElseThrow().views();
        var addresses = Map.copyOf(restarted.addresses(TASK, RED));
        assertThat(views.get(restarted
                        .task(web)
                        .flatMap(NamedTask::grant)
                        .orElseThrow()
                        .role()))
                .containsExactlyInAnyOrderElementsOf(
                        expected.stream().map(addresses::get).toList());
        assertThat(views.get("red")).hasSize(5);
    }

    @Test
    void shouldListAliasesOfVisibleServicesForOneTaskAlsoAfterARestart() throws IOException {
        var shared = hosts;
        var other = new ContainerId("other");
        state.change(
                other,
                RED,
                task -> task.withAliases(new Aliases("db=/red/db,hidden=/blue/db,a b=/red/db,late=/red/new", "")));
        hosts = state.copyHostsFile(other, RED, directory.resolve("original"));
        assertThat(names()).containsExactly("localhost", "api.blue.moorage", "db", "db.red.moorage");

        book.replace(List.of(service("/red/new", RED)));
        state(book).refreshHostsFiles();

        assertThat(names()).containsExactly("localhost", "late", "new.red.moorage");
        assertThat(shared).content().doesNotContain("late");
    }

    @Test
    void shouldLeadTheNamesAndAliasesOfAnEnvironmentToItsOwnCopies() throws IOException {
        var staging = new Role("red/env.red.staging");
        var web = new ContainerId("web");
        var changed = new ArrayList<String>();
        book.change(List.of(service("/red/db", RED, Role.DEFAULT)), List.of());
        book.listen(changed::addAll);
        state.change(web, staging, task -> task.withAliases(new Aliases("db=/red/db", "/red/")));
        hosts = state.copyHostsFile(web, staging, directory.resolve("original"));
        assertThat(names()).containsExactly("localhost");

        book.change(List.of(service("/red/db-staging", staging), service("/red/api-staging", staging)), List.of());
        state.refreshHostsFiles();

        var own = state.addresses(web, staging);
        assertThat(names()).containsExactly("localhost", "db", "db.red.moorage");
        assertThat(own.get("db.red.moorage"))
                .isEqualTo(own.get("db-staging.red.moorage"))
                .isNotEqualTo(state.addresses(TASK, RED).get("db.red.moorage"));
        assertThat(state.addresses(TASK, RED)).containsOnlyKeys("api.blue.moorage", "db.red.moorage");
        assertThat(state.table().orElseThrow().views().get(staging.value())).hasSize(2);
        assertThat(changed).as("what makes templates render again").contains("/red/db");
    }

    @Test
    void shouldDeleteTaskFilesThatAPowerLossEmptied() throws IOException {
        Path file;
        try (var files = Files.walk(directory)) {
            file = files.filter(path -> path.endsWith("tasks/task")).findFirst().orElseThrow();
        }
        Files.writeString(file, "");

        assertThat(state(book).tasks()).isEmpty();
        assertThat(file).doesNotExist();
    }

    @Test
    void shouldKeepOtherNamesWhileTheForwarderFails() throws IOException {
        state.withdrawNames(true);
        Files.writeString(directory.resolve("original"), "127.0.0.1 localhost\n10.0.0.1 added\n");
        state.refreshHostsFiles();

        assertThat(names()).containsExactly("localhost", "added");
    }

    @Test
    void shouldDropTheServicesWithTheMostPortsBeyondTheLimit() throws IOException {
        var ports = IntStream.range(0, 100)
                .mapToObj(i ->
                        IntStream.rangeClosed(16 * i + 1, 16 * i + 16).boxed().toList())
                .map(stable -> new ServiceAddresses.Port("", stable, List.of()))
                .toList();
        book.change(
                IntStream.rangeClosed(0, ServiceViews.STABLE_PORTS_MAX / 1600)
                        .mapToObj(i -> new ServiceAddresses("/a" + i, BLUE, List.of(RED), ports))
                        .toList(),
                List.of());
        state.refreshHostsFiles();

        assertThat(state.table().orElseThrow().routes().size()).isEqualTo(40 * 1600 + 2);
        assertThat(names()).contains("api.blue.moorage", "db.red.moorage");
    }

    @Test
    void shouldDeleteTheFilesOfTheLastTask() throws IOException {
        state.remove(TASK);
        state.refreshHostsFiles();

        assertThat(hosts).doesNotExist();
        assertThat(state(book).tasks()).isEmpty();
    }

    @Test
    void shouldPreferTheHostsOfTheAgentsRegion() throws IOException {
        var port = service("/red/db", RED)
                .ports()
                .getFirst()
                .preferringRegions(Map.of("eu", List.of("other"), "us", List.of("node", "no\nhost")));
        book.locate("us");
        book.replace(List.of(new ServiceAddresses("/red/db", RED, List.of(), List.of(port))));

        assertThat(state.table().orElseThrow().near().values()).containsExactly(Set.of("node"));
    }

    @Test
    void shouldNameAServiceOfWhichItHasOnlyASampleAndMarkItsAddress() throws IOException {
        var db = List.of(service("/red/db", RED));
        book.update(db, List.of(), Set.of("/red/db"));
        state.refreshHostsFiles();

        assertThat(names()).contains("db.red.moorage");
        assertThat(state.table().orElseThrow().partial())
                .map(state.servicesByAddress()::get)
                .containsExactly("/red/db");

        book.update(db, List.of(), Set.of());
        assertThat(state.table().orElseThrow().partial()).isEmpty();
    }

    @Test
    void shouldNeedAllVisibleServicesForAForwarderThatReportsNoUse() throws IOException {
        var needs = new ArrayList<Set<String>>();
        book.sendNeedsTo(needs::add);
        var usage = new UsageFollower(new ForwarderProcess(ForwarderDirectory.of(directory)), state, book);
        state.table();

        usage.update(true);
        usage.update(false);

        assertThat(needs).containsExactly(Set.of(), Set.of("/red/db", "/blue/api"), Set.of());
    }

    private NameState state(AddressBook source) {
        return new NameState(ForwarderDirectory.of(directory), directory.resolve("original"), source);
    }

    private List<String> names() throws IOException {
        return Files.readAllLines(hosts).stream()
                .filter(line -> line.startsWith("1"))
                .map(line -> line.split("\\s", -1)[1])
                .toList();
    }

    private static ServiceAddresses service(String name, Role role, Role... others) {
        var port = new ServiceAddresses.Port("", List.of(5432), List.of(new ServiceAddresses.Address("node", 31000)));
        return new ServiceAddresses(name, role, List.of(others), List.of(port));
    }

    @Test
    void shouldOpenTheOtherPortsOfAPublicServiceOnlyToItsTeamAndNamedRoles() throws IOException {
        var ports = List.of(
                new ServiceAddresses.Port("", List.of(80), List.of(), List.of(), true, Optional.empty(), Map.of()));
        var counts = new ArrayList<Integer>();
        for (var service : List.of(
                new ServiceAddresses("/web", RED, List.of(Role.DEFAULT), ports),
                new ServiceAddresses("/web", BLUE, List.of(RED), ports),
                new ServiceAddresses("/web", BLUE, List.of(Role.DEFAULT), ports))) {
            book.replace(List.of(service));
            counts.add(state.table().orElseThrow().views().get("red").size());
        }

        assertThat(counts).containsExactly(2, 2, 1);
    }
}

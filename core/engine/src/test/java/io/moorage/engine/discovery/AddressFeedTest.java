package io.moorage.engine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import io.moorage.api.scheduler.SchedulerEvent.ConnectionsCounted;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.link.AddressReceiver;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressFeedTest {
    private static final ServiceAddresses DB = service("/db", "shop", 1);
    private static final ServiceAddresses WEB = service("/web", "shop", 2);

    private final Scene scene = new Scene();
    private final FakeAgent agent = agent("host1");
    private final FakeFramework shop = publisher("shop");

    private FakeAgent agent(String hostname) {
        return new FakeAgent(scene, hostname).register();
    }

    private FakeFramework publisher(String role) {
        return new FakeFramework(scene, role)
                .in("*", role)
                .labelled(ServiceAddresses.LABEL, "true")
                .subscribe();
    }

    private static ServiceAddresses service(String name, String role, int instances) {
        var addresses = IntStream.rangeClosed(1, instances)
                .mapToObj(port -> new Address("10.0.0.1", port))
                .toList();
        return new ServiceAddresses(
                name, new Role(role), List.of(), List.of(new ServiceAddresses.Port("", List.of(80), addresses)));
    }

    private void publish(FakeFramework framework, boolean complete, ServiceAddresses... services) {
        framework.call(new PublishAddresses(List.of(services), List.of(), complete));
        scene.advance(AddressFeed.INTERVAL_MIN);
    }

    private static Optional<List<ServiceAddresses>> book(FakeAgent of) {
        var receiver = new AddressReceiver();
        of.heard(ToAgent.Addresses.class).forEach(message -> receiver.receive(message, request -> {}));
        return receiver.services();
    }

    private void assertKnown(ServiceAddresses... services) {
        assertThat(book(agent).orElseThrow()).containsExactlyInAnyOrder(services);
    }

    private List<Effect> effects() {
        return scene.turns().stream().flatMap(turn -> turn.effects().stream()).toList();
    }

    private List<String> notes() {
        return effects().stream()
                .filter(Effect.Note.class::isInstance)
                .map(note -> ((Effect.Note) note).sentence())
                .toList();
    }

    @Test
    void shouldSendTheListAndThenOnlyTheChangedAddressesCombined() {
        publish(shop, true, DB, service("/web", "shop", 50));
        int before = agent.heard(ToAgent.Addresses.class).size();

        for (int count = 51; count <= 60; count++) {
            shop.call(new PublishAddresses(List.of(service("/web", "shop", count)), List.of(), false));
        }
        scene.advance(AddressFeed.INTERVAL_MIN);

        assertKnown(DB, service("/web", "shop", 60));
        assertThat(agent.heard(ToAgent.Addresses.class).stream().skip(before))
                .hasSize(2)
                .allSatisfy(message -> assertThat(message.changed()).isEmpty());
        assertThat(book(agent("late")).orElseThrow()).containsExactlyInAnyOrder(DB, service("/web", "shop", 60));
    }

    @Test
    void shouldKeepAPublishersServicesThroughAFailoverUntilItsListIsComplete() {
        var other = publisher("other");
        publish(shop, true, DB, WEB);
        publish(other, true, service("/old", "other", 1));

        scene.takeOver();
        agent.register();
        var restarted = agent("host2");
        publish(other.subscribe(), true);
        publish(shop.subscribe(), false, DB);
        assertKnown(DB, WEB);
        assertThat(book(restarted)).isEmpty();

        publish(shop, true);
        assertKnown(DB);
        assertThat(book(restarted)).contains(List.of(DB));
    }

    @Test
    void shouldKeepServicesWhileTheirPluginReloads() {
        publish(shop, true, DB, WEB);

        publish(shop.stop().subscribe(), false, WEB);
        assertKnown(DB, WEB);

        publish(shop, true);
        assertKnown(WEB);
    }

    @Test
    void shouldRemoveTheServicesOfAFrameworkThatIsRemovedBeforeItReturns() {
        publish(shop, true, DB);
        scene.takeOver();
        agent.register();

        scene.submit(new Command.TearDownFramework(new Ticket(1), shop.id()));

        assertKnown();
    }

    @Test
    void shouldIgnoreForeignRolesAndNamesUntilTheHolderRemovesThem() {
        var other = publisher("other");
        publish(shop, true, DB);

        publish(other, true, WEB);
        publish(other, false, service("/db", "other", 3));
        other.call(new PublishAddresses(List.of(), List.of("/web"), false));
        assertKnown(DB);
        assertThat(notes())
                .anyMatch(note -> note.contains("does not have the role 'shop'"))
                .anyMatch(note -> note.contains("holds the name"));

        scene.submit(new Command.TearDownFramework(new Ticket(1), shop.id()));
        scene.advance(AddressFeed.INTERVAL_MIN);
        assertKnown(service("/db", "other", 3));
    }

    @Test
    void shouldIgnoreAFrameworkWithoutTheLabel() {
        publish(shop, true, DB);

        publish(scene.framework("plain"), true, service("/plain", "*", 1));

        assertKnown(DB);
        assertThat(notes()).anyMatch(note -> note.contains("lacks the label"));
    }

    @Test
    void shouldLetOnlyNewServicesWithoutPortsWaitForALaterRound() {
        IntStream.range(0, 39).forEach(i -> agent("other" + i));
        var first = new ServiceAddresses("/first", new Role("shop"), List.of(), List.of());
        var second = new ServiceAddresses("/second", new Role("shop"), List.of(), List.of());
        publish(shop, true);
        publish(shop, false, WEB);

        publish(shop, false, first);
        assertKnown(WEB);
        scene.advance(AddressFeed.PER_AGENT_UNHURRIED.multipliedBy(40));
        assertKnown(WEB, first);

        publish(shop, false, second, DB);
        assertKnown(WEB, first, second, DB);
    }

    @Test
    void shouldWithdrawAnAddressBeforeTheKillOfTheSameBatch() {
        var task = shop.runs("t1", agent);
        shop.call(new PublishAddresses(List.of(WEB), List.of(), true));

        shop.call(
                new Kill(task.taskId(), Optional.empty(), Optional.empty()),
                new PublishAddresses(List.of(service("/web", "shop", 1)), List.of(), false));

        assertKnown(service("/web", "shop", 1));
        assertThat(agent.heard(ToAgent.class).getLast()).isInstanceOf(ToAgent.Kill.class);
    }

    @Test
    void shouldDivideALargeListAndStopAtTheClustersLimit() {
        var addresses = IntStream.rangeClosed(1, 1_000)
                .mapToObj(port -> new Address("h".repeat(ServiceAddresses.NAME_LENGTH_MAX), port))
                .toList();
        var ports = List.of(new ServiceAddresses.Port("", List.of(), addresses));

        publish(
                shop,
                true,
                IntStream.range(0, 130)
                        .mapToObj(n -> new ServiceAddresses("/s" + n, Role.DEFAULT, List.of(), ports))
                        .toArray(ServiceAddresses[]::new));

        assertThat(book(agent).orElseThrow()).hasSize(121);
        assertThat(agent.heard(ToAgent.Addresses.class)).hasSize(121);
        assertThat(notes()).anyMatch(note -> note.contains("would exceed"));

        // Another tenant still gets room, at the cost of the largest one's newest service.
        var other = new ServiceAddresses("/other", new Role("shop"), List.of(), ports);
        publish(shop, false, other);
        assertThat(book(agent).orElseThrow())
                .map(ServiceAddresses::name)
                .hasSize(121)
                .contains("/other", "/s119")
                .doesNotContain("/s120");
    }

    @Test
    void shouldPassOnOnlyCountsThatThePublisherWantsFromAgentsThatMaySeeTheService() {
        var bank = publisher("bank");
        var idle = agent("host2");
        publish(shop, true, queued("/model", "*"), service("/plain", "*", 1));
        publish(bank, true, queued("/secret", "bank"));
        shop.runs("caller", agent);

        count(agent, agent.session(), "/model", "/plain", "/secret", "/unknown");
        count(agent, agent.session() + 100, "/model");
        count(idle, idle.session(), "/model");

        assertThat(shop.heard(ConnectionsCounted.class))
                .containsExactly(new ConnectionsCounted(agent.id(), List.of(waiting("/model"))));
        assertThat(bank.heard(ConnectionsCounted.class)).isEmpty();
    }

    @Test
    void shouldKeepAQueueWhenItSendsOnlyTheChangedAddresses() {
        var asleep = queued("/model", "shop");
        var awake = new ServiceAddresses(
                "/model",
                asleep.role(),
                List.of(),
                List.of(asleep.ports().getFirst().withAddresses(List.of(new Address("10.0.0.1", 1)))));
        publish(shop, true, asleep);

        publish(shop, false, awake);

        assertKnown(awake);
        assertThat(agent.heard(ToAgent.Addresses.class).getLast().edited()).hasSize(1);
    }

    private void count(FakeAgent from, long session, String... services) {
        var report = new ToMaster.ConnectionReport(
                Stream.of(services).map(AddressFeedTest::waiting).toList());
        scene.submit(new Command.AgentCountedConnections(from.id(), session, report));
    }

    private static ServiceConnections waiting(String service) {
        return new ServiceConnections(service, 0, 1, 1, 1, List.of());
    }

    private static ServiceAddresses queued(String name, String role) {
        var port = new ServiceAddresses.Port("", List.of(80), List.of()).withQueue(new ConnectionQueue(60, 10));
        return new ServiceAddresses(name, new Role(role), List.of(), List.of(port));
    }
}

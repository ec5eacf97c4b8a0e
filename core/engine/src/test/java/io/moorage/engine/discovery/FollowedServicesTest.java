package io.moorage.engine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.link.AddressReceiver;
import io.moorage.link.Capabilities;
import io.moorage.link.ServiceSample;
import io.moorage.link.ServiceUsers;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The feed together with the agents' real receivers. */
class FollowedServicesTest {
    private final Scene scene = new Scene();
    private final Host user = new Host("user");
    private final Host other = new Host("other");
    private final FakeFramework shop = new FakeFramework(scene, "shop")
            .in("*", "shop")
            .labelled(ServiceAddresses.LABEL, "true")
            .subscribe();

    private final class Host {
        final FakeAgent agent;
        final AddressReceiver receiver = new AddressReceiver();
        final ArrayDeque<ToMaster> unsent = new ArrayDeque<>();
        final List<Integer> sizes = new ArrayList<>();
        int messages;

        Host(String name) {
            agent = new FakeAgent(scene, name)
                    .advertises(Capabilities.SERVICE_SAMPLES)
                    .register();
            receiver.connect((changed, removed, partial) ->
                    changed.forEach(service -> sizes.add(addresses(service).size())));
        }

        boolean read() {
            var all = agent.heard(ToAgent.Addresses.class);
            boolean any = messages < all.size();
            if (any) {
                receiver.receive(all.get(messages++), unsent::add);
            }
            return any;
        }

        boolean write() {
            if (unsent.poll() instanceof ToMaster.FollowServices request) {
                scene.submit(new Command.AgentFollowedServices(agent.id(), agent.session(), request));
                return true;
            }
            return false;
        }

        Host exchange() {
            boolean busy = true;
            while (busy) {
                busy = read() || write();
            }
            return this;
        }

        Host need(String... names) {
            receiver.need(Set.of(names));
            return exchange();
        }

        ServiceAddresses web() {
            return exchange().receiver.services().orElseThrow().getFirst();
        }
    }

    private static List<Address> addresses(ServiceAddresses service) {
        return service.ports().getFirst().addresses();
    }

    /** Returns instances on hosts that have ten each. */
    private static List<Address> instances(int from, int count) {
        return IntStream.range(from, from + count)
                .mapToObj(n -> new Address("10.0.0." + n / 10, 1 + n))
                .sorted(Address.ORDER)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static ServiceAddresses web(List<Address> addresses, Role... visibleTo) {
        var port = new ServiceAddresses.Port("", List.of(80), addresses);
        return new ServiceAddresses("/web", new Role("shop"), List.of(visibleTo), List.of(port));
    }

    private ServiceAddresses publish(ServiceAddresses service) {
        shop.call(new PublishAddresses(List.of(service), List.of(), true));
        scene.advance(AddressFeed.INTERVAL_MIN);
        return service;
    }

    @Test
    void shouldSendAChangedInstanceOnlyToTheAgentsThatUseTheService() {
        var all = instances(0, 1_000);
        publish(web(all));
        user.need("/web");
        var sample = addresses(other.web());
        int before = other.messages;

        all.remove(all.stream().filter(one -> !sample.contains(one)).findFirst().orElseThrow());
        all.addAll(instances(1_000, 1));
        all.sort(Address.ORDER);
        publish(web(all));

        assertThat(user.web()).isEqualTo(web(all));
        assertThat(user.agent.heard(ToAgent.Addresses.class).getLast().changed())
                .isEmpty();
        assertThat(other.exchange().messages).isEqualTo(before);
        assertThat(sample.stream().map(Address::host).distinct()).hasSize(ServiceSample.SIZE);
    }

    @Test
    void shouldKeepTheSampleAliveAndTheFollowerCompleteThroughARollingUpdate() {
        user.need("/web");
        publish(web(instances(0, 200)));
        user.exchange().sizes.clear();
        int before = other.exchange().messages;

        for (int replaced = 1; replaced <= 200; replaced++) {
            var service = publish(web(instances(replaced, 200)));
            assertThat(user.web()).isEqualTo(service);
            assertThat(addresses(other.web())).hasSize(ServiceSample.SIZE).isSubsetOf(addresses(service));
        }

        assertThat(user.sizes).containsOnly(200);
        assertThat(other.messages - before).isLessThan(20);
    }

    @Test
    void shouldNeverShrinkAFollowedServiceInAFailover() {
        var service = publish(web(instances(0, 100)));
        user.need("/web").sizes.clear();

        scene.takeOver();
        user.agent.register();
        assertThat(user.web()).isEqualTo(service);
        shop.subscribe();
        var grown = publish(web(instances(0, 101)));

        assertThat(user.web()).isEqualTo(grown);
        assertThat(user.sizes).containsExactly(101);
    }

    @Test
    void shouldHideAServiceAtOnceEvenIfTheRequestForItsAddressesIsLost() {
        publish(web(instances(0, 100), new Role("bank")));
        user.need("/web");
        scene.takeOver();
        shop.subscribe();
        publish(web(instances(0, 100)));

        user.agent.register();
        user.read();

        assertThat(user.receiver.services().orElseThrow().getFirst().visibleTo())
                .isEmpty();
    }

    @Test
    void shouldReturnToTheSampleWhenTheServiceIsNoLongerUsed() {
        publish(web(instances(0, 100)));
        user.need("/web");

        assertThat(user.need().web()).isEqualTo(other.web());
    }

    @Test
    void shouldSampleEveryRegionThatCallersPrefer() {
        var port = web(instances(0, 100))
                .ports()
                .getFirst()
                .preferringRegions(Map.of("far", List.of("10.0.0.7"), "home", List.of("10.0.0.1", "10.0.0.2")));
        publish(web(List.of()).withPorts(List.of(port)));

        assertThat(addresses(other.web())).map(Address::host).contains("10.0.0.7", "10.0.0.1", "10.0.0.2");
        assertThat(other.web().ports().getFirst().hostsByRegion()).isEqualTo(port.hostsByRegion());
    }

    @Test
    void shouldSendEverythingToAnAgentThatCannotFollowAndAskNothingOfSuchAMaster() {
        var previous = new FakeAgent(scene, "previous").register();
        publish(web(instances(0, 100)));
        var service = publish(web(instances(1, 100)));
        var receiver = new AddressReceiver();
        var requests = new ArrayList<ToMaster>();

        receiver.need(Set.of("/web"));
        previous.heard(ToAgent.Addresses.class).forEach(message -> receiver.receive(message, requests::add));
        receiver.need(Set.of());

        assertThat(receiver.services()).contains(List.of(service));
        assertThat(requests).isEmpty();
    }

    @Test
    void shouldAskOnlyPossibleUsersBeforeAKill() {
        var previous = new FakeAgent(scene, "previous").register();
        publish(web(instances(0, 4)));
        scene.advance(AddressFeed.FOLLOW_GRACE);
        assertThat(askedAboutWeb()).isEqualTo(ServiceUsers.ALL);
        publish(web(instances(0, 5)));
        assertThat(askedAboutWeb()).isEqualTo(ServiceUsers.ALL);

        user.need("/web");
        scene.advance(AddressFeed.FOLLOW_GRACE);
        var late = new Host("late");

        assertThat(askedAboutWeb().links())
                .containsExactlyInAnyOrder(user.agent.session(), previous.session(), late.agent.session());
        assertThat(askedAboutWeb().includes(other.agent.session())).isFalse();
    }

    private ServiceUsers askedAboutWeb() {
        shop.call(new SchedulerCall.Io(new IoCall.AwaitWithdrawal("task", "/web", instances(0, 1))));
        return ((Effect.LimitWithdrawals) scene.turns().getLast().effects().getFirst()).users();
    }

    /** Messages in flight cross changes of the service and of the needs. */
    @Test
    void shouldEndWithTheRightAddressesInAnyOrderOfEvents() {
        var random = new Random(1);
        var service = publish(web(instances(0, 9)));
        for (int round = 0; round < 300; round++) {
            boolean needed = false;
            user.receiver.need(Set.of());
            for (int step = 0; step < 12; step++) {
                switch (random.nextInt(6)) {
                    case 0 -> service = publish(web(instances(5 + random.nextInt(6), 3 + random.nextInt(12))));
                    case 1 -> {
                        needed = !needed;
                        user.receiver.need(needed ? Set.of("/web") : Set.of());
                    }
                    case 2, 3 -> user.read();
                    default -> user.write();
                }
            }
            assertThat(user.web()).isEqualTo(needed ? service : other.web());
        }
    }
}

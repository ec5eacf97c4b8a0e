package io.moorage.agent.runtime.forwarder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Grant;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForwardingTableTest {
    private static final String DB = "127.200.0.1";
    private static final String SHARED = "127.200.0.2";
    private static final Network POD = new Network(42, "/run/a b");
    private static final ForwardingTable TABLE = new ForwardingTable(
            "127.200.0.0",
            7,
            Map.of(
                    new Endpoint(DB, 5432),
                    List.of(new Endpoint("fd00::1", 31000)),
                    new Endpoint(SHARED, 80),
                    List.of()),
            Map.of("red", Set.of(DB, SHARED), "blue", Set.of(SHARED), "green", Set.of()),
            Set.of(new Grant(new User(0), "red"), new Grant(new User(1001), "blue"), new Grant(POD, "blue")));

    @Test
    void shouldReadVersionOneAndSkipUnknownEntries() throws IOException {
        assertThat(ForwardingTable.parse("""
                        moorage-forwarding-table 1
                        listen 127.200.0.0
                        agent 7
                        added later
                        route 127.200.0.1:5432 fd00::1:31000
                        route 127.200.0.2:80
                        view red 127.200.0.1 127.200.0.2
                        view blue 127.200.0.2
                        view green
                        user red 0
                        user blue 1001
                        network blue 42 /run/a b
                        """)).isEqualTo(TABLE);
        assertThat(ForwardingTable.parse(TABLE.format())).isEqualTo(TABLE);
        assertThatThrownBy(() -> ForwardingTable.parse("moorage-forwarding-table 4\n"))
                .hasMessageContaining("newer version");
    }

    @Test
    void shouldRouteOtherPortsOnlyOnLoopbackOrBehindAFirewallAndReplaceAnOlderForwarderForThat() throws IOException {
        var local = new Endpoint("127.0.0.1", 31000);
        var routes = Map.of(ForwardingTable.otherPortsOf(DB), List.of(new Endpoint("10.0.0.1", 31000), local));
        var unmarked = new ForwardingTable("127.200.0.0", 7, routes, Map.of(), Set.of());
        var marked = new ForwardingTable("127.200.0.0", 7, routes, Map.of(), Set.of(), true);

        assertThat(marked.format()).startsWith("moorage-forwarding-table 3");
        assertThat(ForwardingTable.parse(marked.format()).routes()).isEqualTo(routes);
        assertThat(unmarked.routes().values()).containsExactly(List.of(local));
        assertThat(unmarked.format()).startsWith("moorage-forwarding-table 3");
        assertThat(ForwardingTable.parse(unmarked.format())).isEqualTo(unmarked);
    }

    @Test
    void shouldReportDamageOnlyAsAnIoException() {
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            var text = new StringBuilder(TABLE.format());
            text.setCharAt(random.nextInt(text.length()), " \n:x".charAt(random.nextInt(4)));

            assertThat(catchThrowable(() -> ForwardingTable.parse(text.toString())))
                    .as("%s", text)
                    .matches(thrown -> thrown == null || thrown instanceof IOException);
        }
    }

    @Test
    void shouldGiveACallerOnlyTheViewsOfItsTasks() {
        assertThat(TABLE.allows(new User(1001), SHARED)).isTrue();
        assertThat(TABLE.allows(new User(1001), DB)).isFalse();
        assertThat(TABLE.allows(POD, DB)).isFalse();
        assertThat(TABLE.allows(new Network(43, "/other"), SHARED)).isFalse();
    }

    @Test
    void shouldTreatAUserWithoutTasksAsRoot() {
        assertThat(TABLE.allows(new User(33), DB)).isTrue();
    }

    @Test
    void shouldAdmitAnUnknownUserOnlyWhereAllUsersAreAdmitted() {
        assertThat(TABLE.allowsEveryUser(SHARED)).isTrue();
        assertThat(TABLE.allowsEveryUser(DB)).isFalse();
    }

    @Test
    void shouldLimitConnectionsInTotalAndForEachCaller() {
        var limits = new ConnectionLimits(3, 2);
        var user = new User(1);

        assertThat(List.of(limits.acquire(POD), limits.acquire(POD), limits.acquire(POD)))
                .containsExactly(true, true, false);
        assertThat(List.of(limits.acquire(user), limits.acquire(user))).containsExactly(true, false);
        limits.release(POD);
        assertThat(limits.acquire(user)).isTrue();
    }

    @Test
    void shouldKeepQueuesExceptForUnreachableInstancesAndReplaceAnOlderForwarderForThem() throws IOException {
        var queue = new ForwardingTable.Queue("/shop/db", 120, 10);
        var asleep = new Endpoint(DB, 5432);
        var unreachable = ForwardingTable.otherPortsOf(SHARED);
        var routes = Map.of(asleep, List.<Endpoint>of(), unreachable, List.of(new Endpoint("10.0.0.1", 31000)));
        var queues = Map.of(asleep, queue, unreachable, queue);

        var table = new ForwardingTable("127.200.0.0", 7, routes, Map.of(), Set.of(), false, queues);
        var declared =
                new ForwardingTable("127.200.0.0", 7, Map.of(asleep, List.of()), Map.of(), Set.of(), false, queues);

        assertThat(table.queues()).containsOnlyKeys(asleep);
        assertThat(ForwardingTable.parse(table.format())).isEqualTo(table);
        assertThat(declared.format()).startsWith("moorage-forwarding-table 3\n");
        assertThat(ForwardingTable.parse(declared.format())).isEqualTo(declared);
    }
}

package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GangAndPriorityTest {
    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgents() {
        host.world().allowHeldOffers();
        host.addAgent("a", 2);
        host.addAgent("b", 2);
    }

    @Test
    void shouldStartAGangOnlyWhenAllMembersFit() {
        submit("other", "'array':1");
        host.start();
        submit("gang", "'array':4,'gang':true");
        assertThat(host.start()).containsExactly("other");

        host.exit(host.live().getFirst(), 0);

        assertThat(host.start()).hasSize(4);
        for (var member : host.live()) {
            var peers = member.variable("GANG_PEERS").split(",", -1);
            assertThat(peers).hasSize(4).doesNotHaveDuplicates();
            assertThat(peers[Integer.parseInt(member.variable("GANG_RANK"))]).endsWith(":" + member.variable("PORT0"));
        }
    }

    @Test
    void shouldRestartAndFailAsAWhole() {
        submit("gang", "'array':3,'gang':true,'retry':{'attempts':2}");
        for (var attempt : List.of("1", "2")) {
            host.start();
            var members = host.live();
            assertThat(members).map(task -> task.variable("MOORAGE_TRY")).containsExactly(attempt, attempt, attempt);
            host.exit(members.get(0), 0);
            host.exit(members.get(1), 7);
            host.world().restart();
            host.offer();
            assertThat(host.live()).singleElement().matches(BatchTask::killWanted);
            host.world().progress();
        }
        assertThat(host.start()).isEmpty();
        assertThat(host.get("/gang").path("outcomes")).hasToString("{\"exited\":1,\"killed\":1}");

        host.request("POST", "/gang/retry", "");

        assertThat(host.start()).hasSize(3);
    }

    @Test
    void shouldExplainAGangThatNeverFitsAndBlockNobody() {
        submit("gang", "'array':5,'gang':true,'priority':9");
        submit("huge", "'array':1,'cpus':3,'priority':9");
        submit("small", "'array':100");

        for (int round = 0; round < 10; round++) {
            assertThat(host.start()).hasSize(4).containsOnly("small");
            host.exit(host.live().getFirst(), 0);
        }
        assertThat(host.get("/gang").path("why").toString())
                .contains("5 members must start together", "even when idle");
    }

    @Test
    void shouldLaunchArraysAndGangsInTheOrderOfTheirPriorities() {
        submit("a", "'array':4,'priority':-1");
        submit("b", "'array':4,'gang':true");
        submit("c", "'array':4,'priority':1");
        submit("d", "'array':4,'gang':true,'priority':2");

        for (var job : List.of("d", "c", "b", "a")) {
            assertThat(host.start()).hasSize(4).containsOnly(job);
            host.live().forEach(task -> host.exit(task, 0));
        }
    }

    private void submit(String id, String fields) {
        host.submit("{'id':'%s','command':'x',%s}".formatted(id, fields));
    }
}

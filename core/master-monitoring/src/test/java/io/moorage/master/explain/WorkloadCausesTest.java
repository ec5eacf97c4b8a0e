package io.moorage.master.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.api.DrainConfig;
import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Sight;
import io.moorage.link.ReclaimEstimate;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WorkloadCausesTest {
    private static final Ticket TICKET = new Ticket(1);
    private static final String SHORTAGE = "agent 'node2' (A1) offers 1 cpus, but the task needs 2";

    private final Scene scene = new Scene();
    private final FakeAgent node1 = agent("node1");
    private final FakeAgent node2 = agent("node2");

    @Test
    void shouldNameTheLimitOfTheRoleOrAnAncestorInsteadOfTheOffer() throws IOException {
        quota("eng", 0, 1);

        for (var role : List.of("eng", "eng/web")) {
            assertThat(causes(role, waiting(2, "")))
                    .containsExactly("Role 'eng' has a quota limit of 1 cpus and is using 0; the next task needs 2. "
                            + "Raise the limit to at least 2 with 'moor quota set', or request less.");
        }
        assertThat(causes("ops", waiting(2, ""))).containsExactly("Agent 'node2' offers 1 cpus, but the task needs 2.");
    }

    @Test
    void shouldExplainARevocableTaskByLimitsButNotByGuarantees() throws IOException {
        quota("eng", 0, 1);
        quota("web", 8, 8);

        assertThat(causes("eng", waiting(2, ",'revocable':true")))
                .singleElement()
                .asString()
                .contains("limit of 1 cpus and is using 0; the next revocable task needs 2.");
        assertThat(causes("ops", waiting(2, ""))).singleElement().asString().contains("guarantees");
        assertThat(causes("ops", waiting(2, ",'revocable':true")))
                .singleElement()
                .asString()
                .doesNotContain("guarantees");
    }

    @Test
    void shouldCountTasksButNotOffersAndSuggestTheWorkloadsOwnFix() throws IOException {
        quota("eng", 0, 2);
        var framework = new FakeFramework(scene, "web").in("eng").subscribe();
        assertThat(framework.offers()).isNotEmpty();
        assertThat(causes("eng", waiting(2, ""))).noneMatch(text -> text.contains("quota"));

        framework.runs("old", framework.offers().getFirst().agentId().equals(node1.id()) ? node1 : node2);

        assertThat(causes("eng", "'alternativeFix':'stop one'," + waiting(2, ""))
                        .getFirst())
                .contains("limit of 2 cpus and is using 1", "to at least 3")
                .endsWith(", or stop one.");
    }

    @Test
    void shouldCompareTheWholeGangWithTheLimit() throws IOException {
        quota("eng", 0, 2);

        assertThat(causes("eng", waiting(1, ",'together':{'cpus':3}")).getFirst())
                .contains("the launch needs 3");
    }

    @Test
    void shouldNameGuaranteesThatHoldResourcesBack() throws IOException {
        quota("eng/db", 7, 8);
        assertThat(causes("ops", waiting(2, "")).getFirst())
                .startsWith("The quota guarantees of other roles hold back 7 of the free 8 cpus");
        assertThat(causes("eng/db", waiting(2, ""))).noneMatch(text -> text.contains("quota"));

        quota("eng", 7, 8);
        assertThat(causes("eng/web", waiting(2, "")).getFirst()).contains("Role 'eng'", "7 held back");
    }

    @Test
    void shouldExplainEachStateOfTheAgentWithAVolume() throws IOException {
        var row = waiting(1, ",'volumeAgents':['%s']".formatted(node1.id().value()));
        var down = ClusterAppliers.apply(
                scene.state(), new DurableChange.AgentTakenDown(node1.id(), scene.now(), List.of()));
        assertThat(causes(down, "db", "unschedulable", row).getFirst())
                .contains("Agent 'node1' is down for maintenance", "'moor maintenance up node1'");

        scene.submit(new Command.DeactivateAgent(TICKET, node1.id()));
        assertThat(causes("db", row).getFirst()).startsWith("Agent 'node1' is deactivated");

        scene.submit(new Command.DrainAgent(TICKET, node1.id(), new DrainConfig(Optional.empty(), false)));
        scene.advance(Duration.ofSeconds(1));
        assertThat(causes("db", row))
                .singleElement()
                .asString()
                .contains(
                        "Agent 'node1' is drained", "'moor reactivate node1'", "the volume and its data are then lost");

        scene.submit(new Command.MarkAgentGone(TICKET, node1.id()));
        assertThat(causes("db", row).getFirst())
                .startsWith("Agent 'node1' was marked gone")
                .contains("'onVolumeLoss: replace'");
    }

    @Test
    void shouldAdviseMarkGoneForATaskOnALostAgent() throws IOException {
        var row = "'unreachable':{'%s':%b}";
        node1.closeLink();
        assertThat(causes(
                                scene.state(),
                                "db",
                                "running",
                                row.formatted(node1.id().value(), false))
                        .getFirst())
                .startsWith("Agent 'node1' is disconnected")
                .endsWith("run 'moor mark-gone node1'.");

        scene.advance(Duration.ofHours(1));
        assertThat(causes(
                                scene.state(),
                                "db",
                                "unhealthy",
                                row.formatted(node1.id().value(), true))
                        .getFirst())
                .startsWith("Agent 'node1' is unreachable")
                .endsWith("run 'moor mark-gone node1'; the volume and its data are then lost.");
    }

    @Test
    void shouldBlameAnAgentOutOfServiceOnlyIfItSuitsTheTask() throws IOException {
        scene.submit(new Command.DeactivateAgent(TICKET, node1.id()));
        var pinned = ",'constraints':[{'attribute':'hostname','operator':'IS','value':'%s'}]";

        assertThat(causes("web", waiting(2, pinned.formatted("node1"))).getFirst())
                .startsWith("Agent 'node1' is deactivated, and no other agent can take the task.");
        assertThat(causes("web", waiting(2, pinned.formatted("node3")))).noneMatch(text -> text.contains("node1"));
        assertThat(causes("web", waiting(5, ""))).noneMatch(text -> text.contains("node1"));
    }

    @Test
    void shouldNotBlameAnAgentForAMissingVolume() throws IOException {
        scene.submit(new Command.DeactivateAgent(TICKET, node1.id()));

        assertThat(causes("web", waiting(2, "") + ",'message':'volume \\u0027typo\\u0027 does not exist'"))
                .containsExactly("Volume 'typo' does not exist.");
    }

    @Test
    void shouldAddTheEndOfTheIdOnlyWhereAHostHasSeveralAgents() {
        var twin = agent("node2");
        var message = "agent '%1$s' (%2$s) is full; run 'moor reactivate %1$s' for task '%1$s'";
        var names = new AgentNames(scene.state());

        assertThat(names.rewrite(message.formatted(node1.id().value(), "node1")))
                .startsWith("agent 'node1' is full; run 'moor reactivate node1' for task");
        assertThat(names.rewrite(message.formatted(twin.id().value(), "node2")))
                .startsWith("agent 'node2' (A2) is full; run 'moor reactivate A2' for task");
    }

    @Test
    void shouldNameEvictionsAndWarmUpsInsteadOfAdvisingMoreCapacity() throws IOException {
        var fix = "'alternativeFix':'request less',";
        var shortage = "Agent 'node2' offers 1 cpus, but the task needs 2.";
        assertThat(causes("web", fix + waiting(2, ",'evicted':'Evicted.'"))).containsExactly("Evicted.", shortage);

        var warmUp = new ReclaimEstimate.Withheld(Resources.of(3, 9, 0), "the warm-up", Instant.EPOCH);
        var estimate = new ReclaimEstimate(Resources.NONE, Resources.NONE, Optional.empty(), List.of(warmUp), false);
        scene.submit(new Command.AgentEstimated(node2.id(), node2.session(), estimate));

        assertThat(causes("web", fix + waiting(7, ",'revocable':true")))
                .containsExactly(
                        "Agent 'node2' holds back 3 cpus for the warm-up until 1970-01-01T00:00:00Z.", shortage);
        assertThat(causes("web", fix + waiting(8, ",'revocable':true")))
                .containsExactly(shortage + " Add capacity, or request less.");
    }

    private FakeAgent agent(String host) {
        return new FakeAgent(scene, host).has(Resources.of(4, 1024, 1024)).register();
    }

    private void quota(String role, double guarantee, double limit) {
        scene.submit(
                new Command.SetQuotas(TICKET, Map.of(new Role(role), new Quota(cpus(guarantee), cpus(limit))), true));
    }

    private static SortedMap<String, Scalar> cpus(double amount) {
        return new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(amount)));
    }

    private String waiting(double cpus, String more) {
        return "'waiting':{'overdue':true,'wants':{'cpus':%s},'miss':{'agentId':'%s','reason':'CPUS'}%s}"
                .formatted(cpus, node2.id().value(), more);
    }

    private List<String> causes(String role, String fields) throws IOException {
        return causes(scene.state(), role, "unschedulable", fields);
    }

    private static List<String> causes(ClusterState state, String role, String status, String fields)
            throws IOException {
        var row = new ObjectMapper().readTree(("{" + fields + "}").replace('\'', '"'));
        var message = row.path("message").asText(status.equals("unschedulable") ? SHORTAGE : "");
        return new WorkloadCauses(
                        state,
                        Sight.ALL,
                        new Remedies(state, SharingStatus.EMPTY, EngineConfig.DEFAULT, Sight.ALL, Instant.EPOCH))
                .of(new WorkloadCauses.Report(new Role(role), status, message, row, Map.of(), List.of())).stream()
                        .map(Cause::text)
                        .toList();
    }
}

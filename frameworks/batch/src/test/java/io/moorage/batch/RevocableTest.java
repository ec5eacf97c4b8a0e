package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.OfferTerms.Revocable;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.launch.Evictions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RevocableTest {
    private final BatchHost host = new BatchHost(1);
    private final AgentId agent = host.addAgent("a", 2);

    @Test
    void shouldRunOnFreeAndReclaimedResources() {
        submit("service", "'array':1,'cpus':1.5");
        host.start();
        submit("spare", "'array':9,'cpus':0.5,'revocable':true");
        assertThat(host.start()).containsExactly("service", "spare");

        host.world().reclaim(agent, Resources.of(1, 0, 0));
        host.start();

        assertThat(host.live("spare"))
                .hasSize(3)
                .allMatch(task ->
                        task.info().resources().equals(Resources.of(0.5, 128, 0).asRevocable()));
        assertThat(host.get("/spare").path("why").toString())
                .contains("offers 0 cpus as revocable resources, but the task needs 0.5");
    }

    @Test
    void shouldLeaveOffersAndJsonAloneWithoutRevocableJobs() {
        submit("plain", "'array':1,'revocable':false");
        host.start();
        host.world().evict(host.live().getFirst().id(), TaskState.TASK_KILLED);

        assertThat(host.world().takeCalls()).noneMatch(SchedulerCall.UpdateFramework.class::isInstance);
        assertThat(host.get("/plain").toString() + host.get("/plain/results")).doesNotContain("revocable", "evictions");
        assertThat(host.world().io().metrics()).isEmpty();
    }

    @Test
    void shouldAskForRevocableOffersOncePerSubscription() {
        submit("spare", "'array':9,'revocable':true");
        submit("more", "'array':9,'revocable':true");
        host.start();
        host.world().restart();
        host.runAll();

        assertThat(host.get("/spare").path("succeeded").asInt()).isEqualTo(9);
        assertThat(host.world().takeCalls())
                .filteredOn(SchedulerCall.UpdateFramework.class::isInstance)
                .hasSize(2);
    }

    @Test
    void shouldAllowPreemptionOnlyWhileARegularTaskWaits() {
        submit("spare", "'array':9,'revocable':true");
        host.start();
        assertThat(requestedKinds()).containsExactly(Revocable.IDLE_ONLY);

        submit("regular", "'array':1");
        host.start();

        assertThat(requestedKinds()).containsExactly(Revocable.IDLE, Revocable.IDLE_ONLY);
    }

    private List<Revocable> requestedKinds() {
        return host.world().takeCalls().stream()
                .flatMap(call -> call instanceof SchedulerCall.UpdateFramework update
                        ? update.info().offerTerms(Role.DEFAULT).revocable().stream()
                        : Stream.empty())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPlaceRegularTasksFirstWhateverThePriority(boolean gang) {
        submit("a-spare", "'array':2,'priority':10,'revocable':true,'gang':" + gang);
        submit("regular", "'array':2,'priority':-10");

        assertThat(host.start()).containsExactly("regular", "regular");
    }

    @Test
    void shouldHoldNoOffersForARevocableGang() {
        submit("first", "'array':1");
        host.start();
        submit("gang", "'array':2,'gang':true,'priority':10,'revocable':true");
        host.start(); // The host fails the test if an offer is held.
        submit("second", "'array':1");
        assertThat(host.start()).containsExactly("first", "second");

        host.world().reclaim(agent, Resources.of(2, 0, 0));

        assertThat(host.start()).containsExactly("first", "second", "gang", "gang");
        assertThat(host.live("gang"))
                .allMatch(task -> task.info().resources().nonRevocable().ports().count() == 1);
    }

    @Test
    void shouldPreferTheAgentWithTheMostRoom() {
        var large = host.addAgent("b", 8);
        submit("spare", "'array':4,'revocable':true");
        host.start();

        assertThat(host.on(large)).hasSize(4);
    }

    @Test
    void shouldWaitForRegularResourcesAfterThreeEvictions() {
        submit("service", "'array':1,'cpus':2");
        host.start();
        host.world().reclaim(agent, Resources.of(1, 0, 0));
        submit("spare", "'array':1,'revocable':true");
        for (var state : List.of(TaskState.TASK_KILLED, TaskState.TASK_GONE, TaskState.TASK_LOST)) {
            host.world().restart();
            assertThat(host.start()).containsExactly("service", "spare");
            evictLater(host.live("spare").getFirst(), state);
            assertThat(host.world().io().metrics()).map(Metric::value).containsExactly(1.0);
        }
        host.world().restart();
        assertThat(host.start()).containsExactly("service");
        assertThat(host.get("/spare").path("why").toString())
                .contains("1 task is waiting for regular resources.", Evictions.sentence(3));
        assertThat(host.get("/spare").path("lastFailures")).isEmpty();

        host.exit(host.live().getFirst(), 0);
        host.start();

        var task = host.live("spare").getFirst();
        assertThat(task.info().resources().anyRevocable()).isFalse();
        assertThat(task.variable("MOORAGE_TRY")).isEqualTo("1");
        assertThat(host.get("/spare/results").toString()).contains("\"revocable\":false,\"evictions\":3");

        host.exit(task, 1);
        host.request("POST", "/spare/retry", "");
        host.start();
        assertThat(host.live().getFirst().info().resources().anyRevocable()).isTrue();
    }

    @Test
    void shouldKeepOtherTasksRevocableWithinTheConcurrencyLimit() {
        submit("spare", "'array':2,'cpus':0.5,'concurrency':1,'revocable':true");
        for (int i = 0; i < 5; i++) {
            host.start();
            evictLater(host.live().getFirst(), TaskState.TASK_KILLED);
        }
        for (boolean revocable : List.of(false, true)) {
            host.start();
            assertThat(host.live())
                    .singleElement()
                    .matches(task -> task.info().resources().anyRevocable() == revocable);
            host.exit(host.live().getFirst(), 0);
        }
        assertThat(host.get("/spare").path("evictions").asInt()).isEqualTo(5);
    }

    @Test
    void shouldCountOneEvictionForEachRestartOfAGang() {
        submit("gang", "'array':2,'gang':true,'revocable':true");
        for (int round = 0; round < 3; round++) {
            host.start();
            var members = host.live();
            assertThat(members)
                    .hasSize(2)
                    .allMatch(task -> task.info().resources().anyRevocable());
            evictLater(members.get(round % 2), TaskState.TASK_KILLED);
            host.world().evict(members.get(1 - round % 2).id(), TaskState.TASK_KILLED);
        }
        host.start();

        assertThat(host.live())
                .hasSize(2)
                .noneMatch(task -> task.info().resources().anyRevocable());
    }

    @Test
    void shouldLetAStepOverrideItsWorkflow() {
        host.submit(
                "{'id':'flow','revocable':true,'steps':[{'name':'a','command':'x'},{'name':'b','command':'x','revocable':false}]}");
        host.world().restart();
        host.start();

        assertThat(host.live())
                .filteredOn(task -> task.info().resources().anyRevocable())
                .map(BatchTask::job)
                .containsExactly("flow--a");
        assertThat(host.live()).hasSize(2);
    }

    @Test
    void shouldRejectAValueThatIsNotABoolean() {
        var response = host.request("POST", "", "{'id':'j','command':'x','array':1,'revocable':'yes'}");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("/revocable", "true or false");
    }

    @Test
    void shouldRejectAPersistentVolume() {
        var response = host.request(
                "POST",
                "",
                "{'id':'j','command':'x','array':1,'revocable':true,'container':{'volumes':[{'containerPath':'d','persistent':{'size':1}}]}}");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("persistent", "Only host volumes are supported");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReturnToIdleResourcesIfNoRegularOnesComeAfterThreeEvictions(boolean gang) {
        submit("service", "'array':1,'cpus':2");
        host.start();
        host.world().reclaim(agent, Resources.of(1, 0, 0));
        submit("spare", "'array':1,'revocable':true,'gang':" + gang);
        for (int round = 0; round < 3; round++) {
            host.start();
            evictLater(host.live("spare").getFirst(), TaskState.TASK_KILLED);
        }

        for (int waitSeconds : List.of(10, 20)) {
            host.world().advance(Duration.ofSeconds(waitSeconds - 1));
            assertThat(host.start()).containsExactly("service");
            assertThat(host.get("/spare").path("why").toString()).contains("within %d s".formatted(waitSeconds));
            host.world().advance(Duration.ofSeconds(6));
            assertThat(host.start()).containsExactly("service", "spare");
            host.world().restart();
            assertThat(host.get("/spare/results").toString()).contains("\"revocable\":true");
            evictLater(host.live("spare").getFirst(), TaskState.TASK_KILLED);
        }

        host.world().restart();
        host.world().advance(Duration.ofHours(1));
        host.exit(host.live("service").getFirst(), 0);
        host.start();
        assertThat(host.live())
                .singleElement()
                .matches(task -> !task.info().resources().anyRevocable());
        assertThat(host.get("/spare/results").toString()).contains("\"revocable\":false,\"evictions\":5");
    }

    @Test
    void shouldNotCountTheEvictionOfATaskThatHasBarelyStarted() {
        submit("spare", "'array':1,'revocable':true");

        for (int round = 0; round < 4; round++) {
            host.start();
            host.world().advance(Duration.ofSeconds(4));
            host.world().evict(host.live().getFirst().id(), TaskState.TASK_KILLED);
        }

        assertThat(host.get("/spare/results").toString()).contains("\"revocable\":true,\"evictions\":0");
        assertThat(host.world().io().metrics()).map(Metric::value).containsExactly(4.0);
    }

    @Test
    void shouldCountThePreemptionsOfRegularTasksUntilARetry() {
        submit("plain", "'array':1");
        for (int round = 0; round < 2; round++) {
            host.start();
            host.world().evict(host.live().getFirst().id(), TaskState.TASK_KILLED);
            host.world().restart();
        }
        host.start();
        host.exit(host.live().getFirst(), 1);

        assertThat(host.get("/plain").path("preemptions").asInt()).isEqualTo(2);
        assertThat(host.get("/plain/results").at("/results/0/preemptions").asInt())
                .isEqualTo(2);
        host.request("POST", "/plain/retry", "");
        host.world().restart();
        assertThat(host.get("/plain").has("preemptions")).isFalse();
    }

    private void evictLater(BatchTask task, TaskState state) {
        host.world().advance(Duration.ofSeconds(5));
        host.world().evict(task.id(), state);
    }

    private void submit(String id, String fields) {
        host.submit("{'id':'%s','command':'x',%s}".formatted(id, fields));
    }
}

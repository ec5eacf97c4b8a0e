package io.moorage.workload.offer;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.DevicePool;
import io.moorage.api.Devices;
import io.moorage.api.Epoch;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.VolumeSupport;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.Deliveries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackingTest implements Placement<String, String, Sizes> {
    private static final Resources MACHINE = Resources.of(8, 8192, 0);

    private final List<String> launched = new ArrayList<>();
    private final Packing packing = packing();
    private Sizes sizes = new Sizes(1, 1024, 0);
    private Optional<List<Packing.Replica>> replicas = Optional.empty();

    private static Packing packing() {
        var incarnation = new Incarnation(new Epoch(new ClusterId("test"), 1), 1);
        return Packing.of(new Start(incarnation, new TreeMap<>(), Deliveries.NOW, 1, Map.of()));
    }

    @Test
    void shouldFillTheAgentsInUse() {

        play(4, 1, offer("idle", 8, ""), offer("half", 4, ""), offer("full", 1, ""));

        assertThat(launched).containsExactly("full", "half", "half", "half");
    }

    @Test
    void shouldGiveTheTasksOfOneWorkloadToDifferentAgents() {
        play(1, 3, offer("idle", 8, ""), offer("half", 4, ""));

        assertThat(launched).containsExactly("half", "idle", "half");
    }

    @Test
    void shouldSpreadReplicasOverZonesAndThenAgentsBesideThoseThatRun() {
        var attributes = Map.of(AgentOffer.REGION, "eu", AgentOffer.ZONE, "a");
        replicas = Optional.of(List.of(new Packing.Replica(new AgentId("a1"), attributes)));

        play(1, 3, offer("a1", 2, "a"), offer("a2", 4, "a"), offer("a3", 5, "a"), offer("b1", 8, "b"));

        assertThat(launched).containsExactly("b1", "a2", "b1");
    }

    @Test
    void shouldUseTheNextAgentIfTheBestOneIsRuledOut() {
        play(1, 1, offer("idle", 8, ""), offer("banned", 1, ""), offer("half", 4, ""));

        assertThat(launched).containsExactly("half");
    }

    @Test
    void shouldLeaveTheCpusBesideFreeGpus() {
        var gpus = new TreeMap<>(Map.of(Resources.GPUS, Value.Scalar.of(1)));
        sizes = new Sizes(2, 1024, 0, gpus);
        play(1, 1, withGpu(offer("first", 8, "")));
        sizes = new Sizes(1, 1024, 0);

        play(1, 1, withGpu(offer("tight", 2, "")), withGpu(offer("roomy", 6, "")));

        assertThat(launched).containsExactly("first", "roomy");
    }

    @Test
    void shouldPlaceEveryTaskOfARoundThatIsTooLargeToPack() {
        int tasks = OfferRound.COMPARISONS_MAX / 1000 + 10;

        play(
                1,
                tasks,
                IntStream.range(0, 1000).mapToObj(i -> offer("a" + i, 8, "")).toArray(Offer[]::new));

        assertThat(launched).hasSize(tasks);
    }

    @Test
    void shouldSpreadOverZonesAndAgentsInARoundThatIsTooLargeToCompareEveryOffer() {
        replicas = Optional.of(List.of());
        var offers = IntStream.range(0, 1000)
                .mapToObj(i -> i < 800 ? offer("a" + i, 8, "a") : offer("b" + i, 8, "b"))
                .toArray(Offer[]::new);

        play(1, 400, offers);

        assertThat(launched).hasSize(400).doesNotHaveDuplicates();
        assertThat(launched).filteredOn(host -> host.startsWith("b")).hasSize(200);
    }

    private static Offer withGpu(Offer offer) {
        var pool = DevicePool.of(UnitLayout.of(UnitPolicy.SHARED), DevicePool.UNIT);
        return offer.with(
                offer.resources().with(Resources.GPUS, Value.Scalar.of(1)),
                new Devices(new TreeMap<>(Map.of(Resources.GPUS, pool))));
    }

    private static Offer offer(String agent, double freeCpus, String zone) {
        return new Offer(
                new OfferId(agent),
                new FrameworkId("f"),
                new AgentId(agent),
                agent,
                "10.0.0.1",
                Role.DEFAULT,
                Resources.of(freeCpus, freeCpus * 1024, 0),
                new TreeMap<>(),
                Optional.of(zone).filter(name -> !name.isEmpty()).map(name -> new FaultDomain("eu", name)),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(MACHINE),
                Collections.emptySortedMap(),
                Optional.empty(),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of());
    }

    private void play(int workloads, int tasksEach, Offer... offers) {
        var allowed = Decider.<Sizes>named(
                "host", (work, offer) -> offer.host().equals("banned") ? new Verdict.Wait("") : Verdict.YES);
        var matcher = new OfferMatcher<>(List.of(allowed, new ScalarDecider<Sizes>(work -> work, this::claim)));
        new OfferRound<>(matcher, new OfferLedgers<>(), this, Deliveries.turn(), List.of(offers), packing)
                .run(IntStream.range(0, workloads)
                        .mapToObj(i -> new Launchable<>("w" + i, tasksEach))
                        .toList());
    }

    @Override
    public String kind(String key) {
        return key;
    }

    @Override
    public Sizes work(String key) {
        return sizes;
    }

    @Override
    public Resources size(Sizes work) {
        return work.toResources();
    }

    @Override
    public Optional<List<Packing.Replica>> replicas(String key) {
        return replicas;
    }

    @Override
    public RoleClaim claim(Sizes work) {
        return RoleClaim.DEFAULT;
    }

    @Override
    public TaskInfo launch(String key, AgentOffer offer) {
        launched.add(offer.host());
        return Agents.task(key + launched.size(), offer.host(), 0, "true").with(sizes.toResources());
    }
}

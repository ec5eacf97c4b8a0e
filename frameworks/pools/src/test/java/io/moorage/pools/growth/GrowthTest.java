package io.moorage.pools.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.Shortage;
import io.moorage.api.machine.SupplyNote;
import io.moorage.pools.model.PoolSpec;
import io.moorage.pools.model.PoolType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GrowthTest {
    private static final Instant NOW = Instant.parse("2026-01-05T10:00:00Z");
    private static final PoolType SMALL = type("small", 1, 1);
    private static final PoolType LARGE = type("large", 8, 6);
    private static final String[] BOTH = {"p/small", "p/large"};

    @Test
    void shouldRentTheLowestCostPerWork() {
        assertThat(types(plan(supply(10), single("a", tasks(5, 100, BOTH)))))
                .containsExactly("small", "small", "small", "small", "small");
        assertThat(types(plan(supply(10), single("a", tasks(9, 100, BOTH))))).containsExactly("large", "small");
    }

    @Test
    void shouldShareAMachineBetweenDemands() {
        var plan = plan(
                supply(10),
                IntStream.range(0, 7)
                        .mapToObj(i -> single("d" + i, tasks(1, 1, BOTH)))
                        .toArray(Shortage[]::new));
        assertThat(types(plan)).containsExactly("large");
        assertThat(plan.orders().getFirst().demands()).hasSize(7);
    }

    @Test
    void shouldRespectTheLimitPerAgentAndTheTemplates() {
        assertThat(types(plan(supply(10), single("a", tasks(3, 2, "p/large"))))).containsExactly("large", "large");
    }

    @Test
    void shouldNameTheLimitThatStopsIt() {
        var capped = plan(supply(1), single("a", tasks(20, 100, BOTH)));
        assertThat(types(capped)).containsExactly("large");
        assertThat(capped.notes().getFirst().message()).contains("for 8 of the tasks", "maximum");
        var poor = plan(supply("p", 10, Optional.of(2.0), List.of()), single("a", tasks(20, 100, BOTH)));
        assertThat(types(poor)).containsExactly("small", "small");
        assertThat(poor.notes().getFirst().message()).contains("budget");
        var unfit = plan(supply(1), shortage("a", false, NOW, Optional.empty()));
        assertThat(unfit.notes().getFirst().message()).contains("no machine type");
        assertThat(unfit.notes().getFirst().starting()).isFalse();
    }

    @Test
    void shouldRentForAWholeGangInOneOptionOrNotAtAll() {
        var gang = shortage("g", true, NOW, Optional.empty(), tasks(3, 1, "p/small"), tasks(3, 1, "q/large"));
        assertThat(plan(supply(2), gang).orders()).isEmpty();
        var other = supply("q", 3, Optional.empty(), List.of());
        assertThat(types(Growth.plan(List.of(gang), List.of(supply(2), other), Set.of(), NOW)))
                .containsExactly("large", "large", "large");
        assertThat(types(Growth.plan(List.of(gang), List.of(other, supply(3)), Set.of(), NOW)))
                .containsExactly("small", "small", "small");
        assertThat(types(plan(supply(1), shortage("g", true, NOW, Optional.empty(), tasks(3, 3, BOTH)))))
                .containsExactly("large");
    }

    @Test
    void shouldWaitForResourcesThatComeSoonerThanABoot() {
        var soon = Optional.of(NOW.plusSeconds(100));
        assertThat(plan(supply(9), shortage("a", false, NOW, soon, tasks(2, 9, BOTH)))
                        .orders())
                .isEmpty();
        assertThat(plan(supply(9), shortage("a", false, NOW, Optional.of(NOW.plusSeconds(130)), tasks(2, 9, BOTH)))
                        .orders())
                .hasSize(2);
        assertThat(plan(supply(9), shortage("a", false, NOW.minusSeconds(130), soon, tasks(2, 9, BOTH)))
                        .orders())
                .hasSize(2);
    }

    @Test
    void shouldRentNothingMoreOnceItsPlanIsStarting() {
        var random = new Random(7);
        for (int round = 0; round < 300; round++) {
            var shortages = IntStream.range(0, 1 + random.nextInt(8))
                    .mapToObj(i -> shortage(
                            "d" + i,
                            random.nextInt(4) == 0,
                            NOW,
                            Optional.empty(),
                            new Shortage.Tasks(
                                    Resources.of((1 + random.nextInt(12)) / 4.0, 64, 0),
                                    1 + random.nextInt(9),
                                    1 + random.nextInt(9),
                                    List.of(BOTH))))
                    .toArray(Shortage[]::new);
            var starting = new ArrayList<Supply.Starting>();
            types(plan(supply(100), shortages))
                    .forEach(type -> starting.add(new Supply.Starting(type, starting.size())));
            var again = plan(supply("p", 100, Optional.empty(), starting.reversed()), shortages);
            assertThat(again.orders()).as("round %d", round).isEmpty();
            assertThat(again.notes()).allMatch(SupplyNote::starting);
        }
    }

    private static Plan plan(Supply supply, Shortage... shortages) {
        return Growth.plan(List.of(shortages), List.of(supply), Set.of(), NOW);
    }

    private static List<String> types(Plan plan) {
        return plan.orders().stream().map(order -> order.type().name()).toList();
    }

    private static PoolType type(String name, double cpus, double price) {
        return new PoolType(name, Map.of("cpus", cpus, "mem", cpus * 1024), price, false, Map.of());
    }

    private static Supply supply(int max) {
        return supply("p", max, Optional.empty(), List.of());
    }

    private static Supply supply(String id, int max, Optional<Double> budget, List<Supply.Starting> starting) {
        var account = new ProviderAccount("fake", id, Map.of(), Role.DEFAULT, Map.of());
        var spec = new PoolSpec(
                account,
                List.of(SMALL, LARGE),
                Map.of(),
                Optional.empty(),
                List.of(),
                0,
                max,
                Duration.ZERO,
                Duration.ZERO,
                budget,
                Optional.empty(),
                false);
        return new Supply(
                spec,
                starting.size(),
                starting.size(),
                0,
                starting,
                Set.of(),
                Map.of(),
                Map.of(),
                Duration.ofMinutes(2));
    }

    private static Shortage.Tasks tasks(int count, int perAgentMax, String... templates) {
        return new Shortage.Tasks(Resources.of(1, 64, 0), count, perAgentMax, List.of(templates));
    }

    private static Shortage single(String id, Shortage.Tasks tasks) {
        return shortage(id, false, NOW, Optional.empty(), tasks);
    }

    private static Shortage shortage(
            String id, boolean gang, Instant since, Optional<Instant> start, Shortage.Tasks... options) {
        return new Shortage(
                new FrameworkId("f"),
                id,
                Role.DEFAULT,
                since,
                start,
                gang,
                Stream.of(options)
                        .map(tasks -> new Shortage.Option(List.of(tasks)))
                        .toList());
    }
}

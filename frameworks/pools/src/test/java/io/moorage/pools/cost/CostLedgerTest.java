package io.moorage.pools.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.api.machine.RentedAgent;
import io.moorage.workload.state.StateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CostLedgerTest {
    private static final Instant NOW = Instant.parse("2026-01-05T10:00:00Z");

    private final CostLedger ledger = new CostLedger(new StateStore(Map.of()));

    @Test
    void shouldScaleDominantSharesThatExceedTheMachine() {
        var shares = CostLedger.shares(
                Map.of("cpus", 4.0, "mem", 100.0),
                List.of(
                        new RentedAgent.RoleAllocation(new Role("a"), Resources.of(3, 10, 0)),
                        new RentedAgent.RoleAllocation(new Role("b"), Resources.of(1, 75, 0))));
        assertThat(shares).isEqualTo(Map.of("a", 0.5, "b", 0.5));
    }

    @Test
    void shouldDeleteOldHours() {
        ledger.charge(pool("p"), 2, Map.of(), NOW.minusSeconds(7200), NOW);
        ledger.store(NOW);
        assertThat(ledger.rows(NOW.minusSeconds(3600), NOW).getFirst().amount()).isEqualTo(new CostLedger.Amount(1, 2));
        var later = NOW.plus(CostLedger.RETENTION);
        ledger.charge(pool("q"), 2, Map.of(), later.minusSeconds(60), later);
        ledger.store(later);
        assertThat(ledger.rows(Instant.MIN, Instant.MAX))
                .extracting(CostLedger.Row::pool)
                .containsExactly("q");
    }

    @Test
    void shouldLimitRolesAndRecords() {
        for (int i = 0; i < 150; i++) {
            ledger.charge(pool("p"), 1, Map.of("r" + i, 1.0), NOW.minusSeconds(3600), NOW);
        }
        assertThat(ledger.rows(Instant.MIN, NOW)).hasSize(CostLedger.ROLES_MAX + 1);
        for (int i = 0; i < 10; i++) {
            ledger.charge(pool("q" + i), 1, Map.of(), NOW.minus(Duration.ofHours(2100)), NOW.minusSeconds(3600));
        }
        ledger.store(NOW);
        assertThat(ledger.rows(Instant.MIN, NOW.minus(Duration.ofHours(2001)))).isEmpty();
        assertThat(ledger.rows(Instant.MIN, NOW.minus(Duration.ofHours(1999)))).isNotEmpty();
    }

    private static ProviderAccount pool(String id) {
        return new ProviderAccount("fake", id, Map.of(), Role.DEFAULT, Map.of());
    }
}

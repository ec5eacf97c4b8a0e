package io.moorage.master.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.engine.change.SecretId;
import io.moorage.master.acme.AcmeClient;
import io.moorage.testing.TestCertificate;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OrderPlanTest {
    private static final String CA = "https://ca.test/dir";
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final AutomaticHost A = host("a.test", "red");
    private static final AutomaticHost B = host("b.test", "red");
    private static final AcmeClient.Failed FAILED = new AcmeClient.Failed("no DNS record");
    private static final OrderState STARTED = OrderState.NONE.started(CA, NOW);
    private static final OrderState VALID = issued(Duration.ofDays(90));

    @ParameterizedTest
    @CsvSource({"PT1M, PT30S", "P6D, P3D", "P90D, P60D"})
    void shouldRenewABackdatedCertificateAfterAFractionOfItsLifetime(Duration lifetime, Duration after) {
        assertThat(plan(issued(lifetime), after.minusSeconds(1), A, B).due()).containsExactly(B);
        assertThat(plan(issued(lifetime), after, B, A).due()).containsExactly(A, B);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, -400})
    void shouldOrderAtOnceAfterAStepOfTheClock(int days) {
        assertThat(plan(VALID.failed(limited(9_999, true), NOW), Duration.ofDays(days), A)
                        .due())
                .containsExactly(A);
    }

    @Test
    void shouldOrderAtOnceFromAnotherServiceAndThenBackOff() {
        var limited = VALID.failed(limited(1, true), NOW);
        assertThat(OrderPlan.of(List.of(A), Map.of(A.secret(), limited), "other", NOW)
                        .due())
                .containsExactly(A);

        var failed = limited.started("other", NOW).failed(FAILED, NOW);
        assertThat(failed.nextOrderAt("other", NOW)).isEqualTo(NOW.plusSeconds(10));
        assertThat(failed.held()).isEqualTo(VALID.held());
    }

    @Test
    void shouldFailAtMostFiveTimesAnHourWithAFailoverAfterEachAttempt() throws Exception {
        var attempts = new ArrayList<Instant>();
        var state = OrderState.NONE;
        for (var now = NOW; now.isBefore(NOW.plus(Duration.ofDays(30))); now = state.nextOrderAt(CA, now)) {
            attempts.add(now);
            state = reread(state.started(CA, now).failed(FAILED, now));
        }
        assertThat(attempts)
                .hasSizeBetween(120, 150)
                .filteredOn(NOW.plusSeconds(3_600)::isAfter)
                .hasSize(5);
    }

    @Test
    void shouldKeepRetryAfterForOneNameOrForAll() throws Exception {
        var one = reread(STARTED.failed(limited(2, false), NOW));
        var all = reread(STARTED.failed(limited(2, true), NOW));

        assertThat(plan(one, Duration.ofDays(1), A, B).due()).containsExactly(B);
        assertThat(plan(all, Duration.ofDays(1), A, B).due()).isEmpty();
        assertThat(plan(all, Duration.ofDays(2), A, B).due()).containsExactly(B, A);
        assertThat(plan(one, Duration.ofDays(1)).unused())
                .as("removing the route")
                .isEmpty();
    }

    @Test
    void shouldNotRenewForARemovedRouteAndDeleteOnlyAfterExpiry() {
        assertThat(plan(VALID, Duration.ofDays(89))).isEqualTo(OrderPlan.NONE);
        assertThat(plan(VALID, Duration.ofDays(91)).unused()).containsExactly(A.secret());
        assertThat(plan(VALID, Duration.ofDays(91), A).unused()).isEmpty();
    }

    @Test
    void shouldOrderANewKeyForANameThatMovesToAnotherTeam() {
        assertThat(plan(VALID, Duration.ZERO, host("a.test", "blue")).due()).hasSize(1);
        assertThat(plan(VALID, Duration.ZERO, host("a.test", "red/child")).due())
                .isEmpty();
    }

    @Test
    void shouldLimitEachTeamAndFreeUnusedRoom() {
        var blue = host("blue.test", "blue");
        var red = IntStream.range(0, OrderPlan.HOSTS_PER_ROLE_MAX).mapToObj(i -> host(i + ".test", "red/" + i));
        var plan =
                plan(VALID, Duration.ZERO, Stream.concat(red, Stream.of(blue)).toArray(AutomaticHost[]::new));

        assertThat(plan.excess()).hasSize(1);
        assertThat(plan.due()).hasSize(OrderPlan.HOSTS_PER_ROLE_MAX).contains(blue);
        assertThat(plan.unused()).containsExactly(A.secret());
    }

    @ParameterizedTest
    @ValueSource(strings = {"red/env.shop.pr-", "env.shop.pr-"})
    void shouldFreeTheRoomOfRemovedPreviewsButKeepWildcards(String role) {
        var stored = new HashMap<SecretId, OrderState>();
        IntStream.range(0, OrderPlan.HOSTS_PER_ROLE_MAX)
                .forEach(i -> stored.put(host(i + ".test", role + i).secret(), VALID));
        var removed = host("a.removed.test", role + 0).wildcard();
        stored.put(removed.secret(), VALID);
        var wildcard = host("a.preview.test", role + 0).wildcard();
        var hosts = List.of(wildcard, host("new.test", role + 999));

        var plan = OrderPlan.of(hosts, stored, CA, NOW);
        assertThat(plan.due()).containsExactly(wildcard);
        assertThat(plan.unused()).hasSize(OrderPlan.HOSTS_PER_ROLE_MAX).doesNotContain(removed.secret());

        plan.unused().forEach(stored::remove);
        assertThat(OrderPlan.of(hosts, stored, CA, NOW).due()).isEqualTo(hosts);
    }

    @Test
    void shouldReportRepeatedFailuresAndNearExpiry() {
        var once = VALID.failed(new AcmeClient.Failed("a\n\033b" + "c".repeat(9_999)), NOW);
        assertThat(once.error()).startsWith("a bc").hasSize(500);
        assertThat(state(STARTED, 0, Optional.of(CA))).isEqualTo("pending");
        assertThat(state(once, 80, Optional.of(CA))).isEqualTo("valid");
        assertThat(state(once.failed(FAILED, NOW), 80, Optional.of(CA))).isEqualTo("failing");
        assertThat(state(STARTED.failed(limited(1, false), NOW), 0, Optional.of(CA)))
                .isEqualTo("failing");
        assertThat(state(VALID, 0, Optional.empty())).isEqualTo("failing");
        assertThat(state(VALID, 82, Optional.of(CA))).isEqualTo("expiring");
    }

    @Test
    void shouldReadTheFirstStoredFormat() throws Exception {
        var json = new JsonObject("""
                {"directory": "b", "attemptedAt": "2027-01-02T00:00:00Z", "failures": 3, "error": "e", "pausesAll": true,
                 "retryAfter": "2027-01-03T00:00:00Z", "issuer": "a", "obtainedAt": "2027-01-01T00:00:00Z"}""").put("pem", TestCertificate.of("a.test").pem());

        assertThat(StoredOrder.read(json).toJson()).isEqualTo(json);
    }

    private static String state(OrderState state, int day, Optional<String> service) {
        return new OrderReport("a.test", service, true, Instant.EPOCH, NOW.plus(Duration.ofDays(day)))
                .of(state, Optional.empty())
                .state();
    }

    private static OrderState reread(OrderState state) throws Exception {
        return StoredOrder.read(
                        new JsonObject(new StoredOrder(state, "").toJson().encode()))
                .state();
    }

    private static OrderPlan plan(OrderState ofA, Duration later, AutomaticHost... hosts) {
        return OrderPlan.of(List.of(hosts), Map.of(A.secret(), ofA), CA, NOW.plus(later));
    }

    private static AcmeClient.Failed limited(int days, boolean all) {
        return new AcmeClient.Failed("too many", Optional.of(NOW.plus(Duration.ofDays(days))), all);
    }

    private static OrderState issued(Duration lifetime) {
        return STARTED.issued(
                new CertificateChain(
                        List.of(), "", "", "", List.of("a.test"), NOW.minusSeconds(3_600), NOW.plus(lifetime)),
                NOW);
    }

    private static AutomaticHost host(String name, String role) {
        return new AutomaticHost(name, List.of(new AutomaticHost.Claim("/web", "service", new Role(role))));
    }
}

package io.moorage.api.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import io.moorage.api.discovery.ServiceAddresses;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvironmentBoundaryTest {
    private static final Role RED = new Role("red");
    private static final Role STAGING = new Role("red/env.shop.staging");
    private static final Role OF_DEFAULT = new Role("env.shop.staging");

    @ParameterizedTest
    @CsvSource({
        "red, , red/env.shop.staging, false",
        "red, red, red/env.shop.staging, false",
        "blue, red, red/env.shop.staging, false",
        "red, red/env.shop.staging, red/env.shop.staging, true",
        "red, red/env.shop.staging, red/env.shop.preview, false",
        "red, *, red/env.shop.staging, true",
        "red/env.shop.staging, , red, false",
        "red/env.shop.staging, , red/env.shop.preview, false",
        "red/env.shop.staging, , blue/env.shop.staging, false",
        "red/env.shop.staging, , red/jobs/env.shop.staging/child, true",
        "*, , env.shop.staging, false",
        "stateful, , env.shop.staging, false",
        "env.shop.staging, , *, false",
        "env.shop.staging, , stateful, false"
    })
    void shouldCloseAServiceAcrossTheEdgeUnlessItIsShared(Role role, String shared, Role reader, boolean visible) {
        assertThat(service("/db", role, shared, null).isVisibleTo(reader)).isEqualTo(visible);
    }

    @ParameterizedTest
    @CsvSource({
        "/shop/db, , , false",
        "/shop/db, red, , false",
        "/red/shop/db, *, , false",
        "/db, *, shop, false",
        "/db, red/env.shop.staging, shop, false",
        "/shop/db, red/env.shop.staging, , true",
        "/mail, *, , true",
        "/mail, *, post, true"
    })
    void shouldResolveToTheCopyAndNeverToItsOriginal(String id, String shared, String application, boolean foreign) {
        var outside = service(id, RED, shared, application);
        var copy = service(id + "-staging", STAGING, shared, null);

        assertThat(resolve(id, STAGING, outside, copy)).contains(copy);
        assertThat(resolve(id, RED, outside, copy)).contains(outside);
        assertThat(resolve(id, RED, copy)).isEmpty();
        assertThat(resolve(id, STAGING, outside)).isEqualTo(Optional.of(outside).filter(any -> foreign));
    }

    @Test
    void shouldResolveTheNamesThatAnOperatorPublishesBelowItsWorkload() {
        var copy = service("/db-staging/primary", STAGING, null, null);

        assertThat(resolve("/db/primary", STAGING, copy)).contains(copy);
        assertThat(copy.originalId()).contains("/db/primary");
    }

    @Test
    void shouldLetNoServiceStandInForAnotherAcrossTheEdge() {
        assertThat(resolve("/db", STAGING, service("/db-staging", new Role("blue/env.shop.staging"), "*", null)))
                .isEmpty();
        assertThat(resolve("/db", RED, service("/db", STAGING, "*", null))).isEmpty();
    }

    @Test
    void shouldGiveAnEnvironmentItsOwnUserWhoeverSubmits() {
        var team = Requester.of(List.of(RED), LaunchPolicy.NONE);
        var secure = Requester.UNRESTRICTED.confiningDefaultRole(true);

        assertThat(team.defaultUser(STAGING)).contains(RoleUser.of(STAGING));
        assertThat(team.defaultUser(new Role(STAGING.value() + "/child"))).contains(RoleUser.of(STAGING));
        assertThat(team.isRoleUser(STAGING, RoleUser.of(RED))).isFalse();
        assertThat(secure.isRoleUser(STAGING, RoleUser.of(RED))).isFalse();
        assertThat(secure.defaultUser(OF_DEFAULT)).contains(RoleUser.of(OF_DEFAULT));
        assertThat(Requester.UNRESTRICTED.defaultUser(OF_DEFAULT)).isEmpty();
    }

    @Test
    void shouldKeepTheUsersOfATeamsEnvironmentsApartFromThoseOfOthers() {
        var red = ids("red");
        var blue = ids("blue");

        assertThat(red.getMin() > blue.getMax() || blue.getMin() > red.getMax()).isTrue();
        assertThat(red.getMax()).isLessThan(1_900_000_000);
        assertThat(RoleUser.isOfEnvironment(RoleUser.of(STAGING))).isTrue();
        assertThat(RoleUser.isOfEnvironment(RoleUser.of(RED))).isFalse();
    }

    @Test
    void shouldInheritTheRulesOfTheDefaultRoleButNoRightsOfAnIngress() {
        var policy = new LaunchPolicy(
                Map.of(Role.DEFAULT, LaunchRules.RESTRICTED),
                Optional.empty(),
                false,
                List.of(),
                Map.of(),
                Optional.of(new ServiceProtection(List.of(RED), List.of(), List.of(RED), List.of())),
                List.of());

        assertThat(Requester.of(List.of(), policy).rules(OF_DEFAULT)).contains(LaunchRules.RESTRICTED);
        assertThat(policy.grantsAllRoles(STAGING, TokenScope.INGRESS)).isFalse();
        assertThat(policy.grantsAllRoles(STAGING, TokenScope.MONITORING)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "red, red/env.shop.staging, true",
        "red/env.shop.preview, red/env.shop.staging, true",
        "stateful, env.shop.staging, true",
        "stateful, *, false",
        "red/jobs, red/env.shop.staging, false",
        "blue, red/env.shop.staging, false",
        "*, red/env.shop.staging, false"
    })
    void shouldShareBundlesOnlyAmongARoleAndItsEnvironments(Role one, Role other, boolean shared) {
        assertThat(Environment.shareBundles(one, other)).isEqualTo(shared);
        assertThat(Environment.shareBundles(other, one)).isEqualTo(shared);
    }

    private static IntSummaryStatistics ids(String team) {
        return IntStream.range(0, 2_000)
                .mapToObj(number -> new Role("%s/child%d/env.shop.pr-%2$d".formatted(team, number)))
                .mapToInt(role -> RoleUser.id(RoleUser.of(role)).orElseThrow())
                .summaryStatistics();
    }

    private static Optional<ServiceAddresses> resolve(String id, Role reader, ServiceAddresses... all) {
        return ServiceAddresses.resolve(
                id,
                reader,
                exact -> Stream.of(all)
                        .filter(service -> service.name().equals(exact))
                        .findFirst());
    }

    private static ServiceAddresses service(String id, Role role, String shared, String application) {
        return new ServiceAddresses(
                id,
                role,
                Stream.ofNullable(shared).map(Role::new).toList(),
                List.of(),
                Optional.ofNullable(application));
    }
}

package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.api.tenancy.IdPrefix;
import io.moorage.api.tenancy.LaunchPolicy;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdPrefixTest {

    private static LaunchPolicy policy(String entries) {
        return LaunchPolicyReader.read(
                "{'id_prefixes': {\n%s}}".formatted(entries).replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource({
        "red, /red, true",
        "red, /red/web, true",
        "red, /redis, false",
        "red, /red-web, false",
        "red, /blue/red, false",
        "red, /web-red, true",
        "red, /web.red, true",
        "red, /dark-red/web, true",
        "red, /bored, false",
        "red, red, true",
        "red, red-ci, true",
        "red, red/nightly, true",
        "red, redis/nightly, false",
        "red, blue/red, false",
        "red, RED_ci, true",
        "red, red ci, true",
        "red, redis, false",
        "red, ci-red, false",
        "/shop/red, /shop/red/db, true",
        "/shop/red, /shop, false",
        "/shop/red, /shop/blue, false",
        "/shop/red, /shop/db-red, true",
        "/shop/red, shop-red-ci, true",
        "/shop/red, shop/red/ci, true",
        "/shop/red, shop/ci, false",
        "/shop/red, shop-ci, false"
    })
    void shouldReserveWholeSegmentsAndTheirDnsNames(String prefix, String id, boolean reserved) {
        var policy = policy("'red': ['%s']".formatted(prefix));

        assertThat(policy.idViolation(new Role("blue"), id).isPresent()).isEqualTo(reserved);
        assertThat(policy.idViolation(new Role("red/ci"), id)).isEmpty();
    }

    @Test
    void shouldCoverANameThatDnsCuts() {
        assertThat(policy("'red': ['red']").idViolation(new Role("blue"), "/blue/" + "x".repeat(59) + "-red"))
                .hasValueSatisfying(message -> assertThat(message).contains("by its DNS name"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"red", "/red/db", "red-team", "dark-red", "red.db"})
    void shouldRejectTheOverlapOfTwoTenantsWithItsLine(String other) {
        assertThatThrownBy(() -> policy("'red': ['red'],\n'blue': ['%s']".formatted(other)))
                .hasMessageContainingAll("Line 3", "overlaps");
        assertThatThrownBy(() -> policy("'blue': ['%s'],\n'red': ['red']".formatted(other)))
                .hasMessageContainingAll("Line 3", "overlaps");
    }

    @Test
    void shouldLetAChildRoleHaveAPartOfItsParentsPrefix() {
        var policy = policy("'shop': ['shop'], 'shop/db': ['shop/db']");

        assertThat(policy.idViolation(new Role("shop/db"), "/shop/db/main")).isEmpty();
        assertThat(policy.idViolation(new Role("shop/web"), "/shop/db/main")).isPresent();
        assertThatThrownBy(() -> policy("'shop/db': ['shop'], 'shop': ['shop/db']"))
                .hasMessageContaining("overlaps");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'red': ['/']",
                "'red': ['red-']",
                "'red': ['Red']",
                "'red': ['a//b']",
                "'red': 'red'",
                "'a b': ['red']"
            })
    void shouldRejectAMalformedEntryWithItsLine(String entry) {
        assertThatThrownBy(() -> policy(entry)).hasMessageStartingWith("Line 2");
    }

    @Test
    void shouldLimitTheNumberOfPrefixes() {
        var names = IntStream.rangeClosed(0, 500).mapToObj("'n%d'"::formatted).collect(Collectors.joining(","));

        assertThatThrownBy(() -> policy("'red': [%s]".formatted(names))).hasMessageContaining("limit 500");
    }

    @Test
    void shouldNeverGiveOneIdToTwoTenants() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var red = new IdPrefix(path(random), new Role("red"));
            var blue = new IdPrefix(path(random), new Role("blue"));
            var id = path(random).substring(random.nextInt(2));
            if (red.covers(id) && blue.covers(id)) {
                assertThat(red.conflictsWith(blue) || blue.conflictsWith(red))
                        .as("%s %s %s", red, blue, id)
                        .isTrue();
            }
        }
    }

    private static String path(Random random) {
        var path = new StringBuilder("/" + "ab".charAt(random.nextInt(2)));
        for (int words = random.nextInt(4); words > 0; words--) {
            path.append("/-.".charAt(random.nextInt(3))).append("ab".charAt(random.nextInt(2)));
        }
        return path.toString();
    }
}

package io.moorage.master.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardsTest {
    private static final String WILDCARD = "*.preview.test";
    private static final Role PREVIEW = new Role("red/env.shop.pr-7");

    @ParameterizedTest
    @CsvSource({
        // set, wildcard valid, own valid, wildcard ordered, wildcard served
        "true,  false, false, true,  true",
        "true,  false, true,  false, false",
        "true,  true,  false, true,  true",
        "true,  true,  true,  true,  true",
        "false, true,  false, false, true",
        "false, true,  true,  false, false",
        "false, false, true,  false, false",
        "false, false, false, false, false"
    })
    void shouldKeepOneCertificateUntilTheOtherIsValid(
            boolean set, boolean wildcardValid, boolean ownValid, boolean ordered, boolean served) {
        var wildcards =
                new Wildcards(set ? List.of(WILDCARD) : List.of(), one -> one.isWildcard() ? wildcardValid : ownValid);

        assertThat(wildcards.ordered(host("a.preview.test")).isWildcard()).isEqualTo(ordered);
        assertThat(wildcards.served(host("a.preview.test")).isWildcard()).isEqualTo(served);
    }

    @Test
    void shouldCoverExactlyOneLabel() {
        var hosts = List.of(host("a.preview.test"), host("preview.test"), host("b.a.preview.test"));

        assertThat(new Wildcards(List.of(WILDCARD, "*.unused.test"), one -> false).wanted(hosts))
                .extracting(AutomaticHost::name)
                .containsExactly(WILDCARD, "*.unused.test", "preview.test", "b.a.preview.test");
    }

    @ParameterizedTest
    @CsvSource({
        "red, *.preview.test, true",
        "red, *.test, true",
        "red, *, true",
        "red, a.preview.test, false",
        "red, *.a.preview.test, false",
        "red/env.shop.pr-7, *.preview.test, false",
        "blue, *.preview.test, false",
        ", *.preview.test, true",
        ", a.preview.test, false"
    })
    void shouldGiveTheKeyOnlyToATeamWithTheWholeWildcard(String tokenRole, String grant, boolean granted) {
        var rules = new LaunchRules(Optional.empty(), false, true, Map.of("proxy_hosts", List.of(grant)));
        var caller = Requester.of(
                Optional.ofNullable(tokenRole).map(Role::new).stream().toList(),
                new LaunchPolicy(Map.of(new Role("red"), rules), Optional.empty(), false));

        assertThat(Wildcards.grantsKey(caller, PREVIEW, WILDCARD)).isEqualTo(granted);
    }

    private static AutomaticHost host(String name) {
        return new AutomaticHost(name, List.of(new AutomaticHost.Claim("/web", "service", PREVIEW)));
    }
}

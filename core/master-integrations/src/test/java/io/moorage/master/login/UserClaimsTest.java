package io.moorage.master.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.identity.OidcConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The claims that Entra ID sends. */
class UserClaimsTest {
    private static final OidcConfig TRUSTING = FakeProvider.config("https://login.test", "s", "email", "groups");

    @Test
    void shouldRejectAnAddressThatIsNotSaidToBeVerifiedUnlessTheOperatorTrustsIt() throws Exception {
        var byDefault = new OidcConfig(
                TRUSTING.issuer(),
                "moor",
                Optional.empty(),
                List.of(),
                List.of(),
                "email",
                false,
                "groups",
                Duration.ofHours(1),
                TRUSTING.groups());
        Map<String, Object> claims = Map.of("email", "a@b");

        assertThatThrownBy(new UserClaims(byDefault, claims)::principal).hasMessageContaining("--oidc-trust-email");
        assertThat(new UserClaims(TRUSTING, claims).principal()).endsWith("a@b");
    }

    @Test
    void shouldAdviseAppRolesIfTheGroupsWereLeftOut() {
        var claims = new UserClaims(TRUSTING, Map.of("email", "a@b", "_claim_names", Map.of("groups", "src1")));

        assertThatThrownBy(claims::rights).hasMessageContaining("--oidc-groups-claim roles");
    }
}

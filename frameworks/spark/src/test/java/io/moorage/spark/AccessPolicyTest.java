package io.moorage.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessPolicyTest {
    @Test
    void shouldProtectEverythingOfATenant() {
        assertThat(tenant(Map.of())).isEqualTo(new AccessPolicy(true, true, List.of()));
    }

    @Test
    void shouldLeaveOtherApplicationsUnchanged() {
        assertThat(AccessPolicy.of(Map.of("spark.moorage.role", "red", "spark.moorage.secretFile", "token"), false))
                .isEqualTo(new AccessPolicy(false, false, List.of()));
    }

    @Test
    void shouldKeepTheUsersOwnProtection() {
        assertThat(tenant(Map.of("spark.authenticate", "true", "spark.ui.filters", "com.example.Login")))
                .isEqualTo(new AccessPolicy(false, false, List.of()));
    }

    @Test
    void shouldWarnWhenAuthenticationIsOff() {
        for (var setting :
                List.of(Map.of("spark.authenticate", " False"), Map.of("spark.shuffle.service.enabled", "true"))) {
            var policy = tenant(setting);

            assertThat(policy.enableAuthentication()).isFalse();
            assertThat(policy.protectUi()).isTrue();
            assertThat(policy.warnings()).singleElement().asString().contains("'spark.authenticate'");
        }
    }

    @Test
    void shouldWarnAboutAnOpenUiOnlyIfThereIsOne() {
        var open = tenant(Map.of("spark.ui.filters", ""));

        assertThat(open.protectUi()).isFalse();
        assertThat(open.warnings()).singleElement().asString().contains("web UI");
        assertThat(tenant(Map.of("spark.ui.filters", "", "spark.ui.enabled", "false"))
                        .warnings())
                .isEmpty();
    }

    @Test
    void shouldProtectTheUiOfAnyApplicationWithAPasswordFile() {
        assertThat(AccessPolicy.of(Map.of("spark.moorage.ui.passwordFile", "password"), false))
                .isEqualTo(new AccessPolicy(false, true, List.of()));
    }

    private static AccessPolicy tenant(Map<String, String> settings) {
        return AccessPolicy.of(settings, true);
    }
}

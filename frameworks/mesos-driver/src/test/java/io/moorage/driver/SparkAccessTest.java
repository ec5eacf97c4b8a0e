package io.moorage.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparkAccessTest {
    @Test
    void shouldProtectEverythingByDefault() {
        var access = new SparkAccess(Map.of());

        assertThat(access.needsSecret()).isTrue();
        assertThat(access.needsUiPassword()).isTrue();
        assertThat(access.warnings()).isEmpty();
    }

    @Test
    void shouldKeepTheUsersOwnProtection() {
        var access = new SparkAccess(Map.of("spark.authenticate", "true", "spark.ui.filters", "com.example.Login"));

        assertThat(access.needsSecret()).isFalse();
        assertThat(access.needsUiPassword()).isFalse();
        assertThat(access.warnings()).isEmpty();
    }

    @Test
    void shouldWarnWhenAuthenticationIsOff() {
        var access = new SparkAccess(Map.of("spark.authenticate", " False"));

        assertThat(access.needsSecret()).isFalse();
        assertThat(access.needsUiPassword()).isTrue();
        assertThat(access.warnings()).singleElement().asString().contains("'spark.authenticate'");
    }

    @ParameterizedTest
    @CsvSource({"spark.shuffle.service.enabled, true", "spark.mesos.coarse, false"})
    void shouldDemandAChoiceWhereAGeneratedSecretCannotWork(String key, String value) {
        assertThatThrownBy(() -> new SparkAccess(Map.of(key, value))).hasMessageContaining("'spark.authenticate'");
        assertThat(new SparkAccess(Map.of(key, value, "spark.authenticate", "true")).warnings())
                .isEmpty();
    }

    @Test
    void shouldWarnAboutAnOpenUiOnlyIfThereIsOne() {
        var open = new SparkAccess(Map.of("spark.ui.filters", ""));

        assertThat(open.needsUiPassword()).isFalse();
        assertThat(open.warnings()).singleElement().asString().contains("web UI");
        assertThat(new SparkAccess(Map.of("spark.ui.filters", "", "spark.ui.enabled", "false")).warnings())
                .isEmpty();
    }
}

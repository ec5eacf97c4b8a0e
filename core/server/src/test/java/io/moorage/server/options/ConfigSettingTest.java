package io.moorage.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSettingTest {
    @Test
    void shouldTrimValuesAndJoinContinuedLines() {
        assertThat(ConfigSetting.parseAll("# note\nauthenticate=true \nroles : a,\\\n  b\ncluster=x \\#1"))
                .containsExactly(
                        new ConfigSetting("authenticate", "true", 2),
                        new ConfigSetting("roles", "a,b", 3),
                        new ConfigSetting("cluster", "x #1", 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"data=/srv # note", "data=\"/srv\"", "data=a\\data", "data=\\users"})
    void shouldRejectValuesThatWouldBeMisread(String line) {
        assertThatThrownBy(() -> ConfigSetting.parseAll("\n" + line)).hasMessageStartingWith("Line 2");
    }
}

package io.moorage.hosting;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpiVersionsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*",
                "0",
                "0.x",
                "0.0.1",
                "0.1",
                "0.1.0",
                "=0.1.0",
                "0.1.x",
                "0.1.*",
                "~0.1",
                "^0.1.0",
                "<0.2.0",
                "<=0.1.0",
                ">=0.1.0",
                ">=0.1.0 & <0.2.0",
                ">=0.1 && <0.2",
                "0.1 - 0.2",
                "0.1.0 | 9.0.0",
                "!=0.3.0",
                "!(>0.1.0)"
            })
    void shouldAcceptWhatEarlierReleasesAccepted(String requires) {
        assertThatCode(() -> SpiVersions.check(requires)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "%s.0",
                "=%s.0",
                "%s.x",
                "~%s",
                "^%s.0",
                ">=%s",
                ">= %s.0",
                "v%s",
                "%s.0-SNAPSHOT",
                ">=%s.0-SNAPSHOT",
                ">=%s & <1.0",
                ">=%s.0 <1.0.0",
                ">=%s, <1"
            })
    void shouldAcceptEveryVersionInEverySpelling(String spelling) {
        for (var version : new String[] {"0.1", "0.2", "0.3"}) {
            assertThatCode(() -> SpiVersions.check(spelling.formatted(version)))
                    .as(version)
                    .doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"9", "9.0", "9.0.0", "v9.0.0-SNAPSHOT", ">=0.99", "<0.1.0", ">=0.1, <0.1"})
    void shouldRejectOtherVersions(String requires) {
        assertThatThrownBy(() -> SpiVersions.check(requires))
                .hasMessageContaining(
                        "version %s of the plugin SPI, but this host has %s.", requires, SpiVersions.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", ">=", "[0.2,)"})
    void shouldRejectInvalidValues(String requires) {
        assertThatThrownBy(() -> SpiVersions.check(requires)).hasMessageContaining("is not a valid version");
    }
}

package io.moorage.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceAddresses.Port;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceAddressesTest {
    private static ServiceAddresses service(String name, List<Port> ports) {
        return new ServiceAddresses(name, Role.DEFAULT, List.of(), ports);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a\nb", "a;b", "a\"b", "${a}", "a`b`", "a/../b", "caf\u00e9"})
    void shouldRejectTextThatCouldChangeAConfigurationFile(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Address(text, 80));
        assertThatIllegalArgumentException().isThrownBy(() -> new Port(text, List.of(), List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> service("/" + text, List.of()));
    }

    @Test
    void shouldRejectWhatExceedsALimit() {
        var half = Collections.nCopies(ServiceAddresses.ADDRESSES_MAX / 2, new Address("fd00::1", 80));
        var port = new Port("http", List.of(80), half);

        assertThat(service("/web", List.of(port, port)).ports()).hasSize(2);
        assertThatIllegalArgumentException().isThrownBy(() -> service("/web", List.of(port, port, port)));
        assertThatIllegalArgumentException().isThrownBy(() -> service("/" + "a".repeat(255), List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new Address("host", 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Port("", List.of(65_536), List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "shop/db, other, shop/web, true",
        "shop, other, shopping, false",
        "shop, billing, billing/eu, true",
        "shop, billing/eu, billing, false",
        "shop, *, billing, true",
        "shop, other, *, false",
        "*, other, shop, false",
        "stateful, other, *, true",
        "*, other, stateful, true",
        "stateful, other, shop, false",
        "shop, other, stateful, false"
    })
    void shouldBeVisibleToItsTenantAndTheListedRoles(String role, String listed, String reader, boolean visible) {
        var service = new ServiceAddresses("/db", new Role(role), List.of(new Role(listed)), List.of());

        assertThat(service.isVisibleTo(new Role(reader))).isEqualTo(visible);
    }
}

package io.moorage.discovery.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CatalogTest {
    private final FakeMasters masters = new FakeMasters();
    private final Catalog catalog = Catalog.ofProxy(masters, "", Set.of("outer"));

    private static Service service(String id, String group) {
        var port = new Service.Port(80, true, List.of(), List.of(group), List.of(), List.of(), List.of());
        return new Service(id, List.of(port), List.of(), 0);
    }

    @Test
    void shouldKeepOnlyWhatTheProxyServesEvenIfTheMasterSendsMore() throws IOException {
        masters.serve(service("/a", "outer"), service("/b", "inner"), new Service("/c", List.of(), List.of(), 0));
        assertThat(catalog.poll("")).isTrue();
        assertThat(masters.lastRequest()).endsWith("&tasks=false&groups=outer");
        assertThat(catalog.services()).map(Service::id).containsExactly("/a");

        masters.serve(service("/a", "inner"));
        assertThat(catalog.poll("")).isTrue();
        assertThat(catalog.services()).isEmpty();

        masters.serve(service("/b", "inner"));
        assertThat(catalog.poll("")).isFalse();
    }
}

package io.moorage.cli.workload.kind;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class DnsNamesTest {
    private static final String CUT = "a".repeat(62);

    @Test
    void shouldLeaveTheNameToTheExistingAppInADryRun() {
        var json = Json.object().put("id", "/api-shop");
        json.putObject("createdAt").put("/shop/api", 5);

        assertThat(new DnsNames(json).warnings())
                .singleElement()
                .asString()
                .endsWith("It resolves only to '/shop/api'. Rename one of them.");
    }

    @Test
    void shouldWarnBothAppsAndNameTheAlternative() {
        var nested = names("/shop/api", "/api-shop");
        var flat = names("/api-shop", "/shop/api");

        assertThat(nested.name()).contains("api.shop.marathon.mesos");
        assertThat(flat.name()).contains("api-shop.marathon.mesos");
        assertThat(nested.warnings())
                .isEqualTo(flat.warnings())
                .containsExactly("'/api-shop' and '/shop/api' have the same DNS name, 'api-shop.marathon.mesos'."
                        + " It resolves only to '/api-shop'."
                        + " Use 'api.shop.marathon.mesos' for '/shop/api', or rename one of them.");
    }

    @Test
    void shouldReportAnAppThatIsLeftWithoutAName() {
        var names = names("/shop/api", "/api.shop");

        assertThat(names.name()).isEmpty();
        assertThat(names.warnings()).singleElement().asString().endsWith("Rename one of them.");
    }

    @Test
    void shouldShowAShortenedSrvNameOrWhoHasIt() {
        var alone = names("/" + CUT + "b");
        var second = names("/" + CUT + "c", "/" + CUT + "b");

        assertThat(alone.shortenedSrvName()).contains("_" + CUT + "._tcp.marathon.mesos");
        assertThat(alone.warnings()).isEmpty();
        assertThat(second.shortenedSrvName()).isEmpty();
        assertThat(second.warnings()).singleElement().asString().contains("'_" + CUT + "._tcp.marathon.mesos'");
    }

    private static DnsNames names(String id, String... similar) {
        var json = Json.object().put("id", id);
        var createdAt = json.putObject("createdAt").put(id, 0);
        List.of(similar).forEach(other -> createdAt.put(other, 0));
        return new DnsNames(json);
    }
}

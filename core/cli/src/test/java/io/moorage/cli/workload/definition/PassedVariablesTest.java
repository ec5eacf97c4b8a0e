package io.moorage.cli.workload.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PassedVariablesTest {
    @Test
    void shouldPassNamedVariablesWithoutCredentials() {
        var definition = Json.object();
        definition.putArray("passEnv").add("PIP_*").add("https_proxy").add("UNSET");
        definition.putObject("env").put("PIP_CERT", "own");
        var warnings = new ArrayList<String>();

        PassedVariables.expand(
                definition,
                Map.of(
                        "PIP_INDEX_URL",
                        "https://example.com/simple",
                        "PIP_CERT",
                        "shell",
                        "OTHER",
                        "x",
                        "PIP_EXTRA_INDEX_URL",
                        "https://u:hidden@example.com",
                        "https_proxy",
                        "u:hidden@example.com:3128"),
                warnings::add);

        assertThat(definition)
                .hasToString("{\"env\":{\"PIP_CERT\":\"own\",\"PIP_INDEX_URL\":\"https://example.com/simple\"}}");
        assertThat(warnings).hasSize(2).noneMatch(warning -> warning.contains("hidden"));
    }
}

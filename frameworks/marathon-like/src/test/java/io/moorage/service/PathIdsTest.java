package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathIdsTest extends FormatScenario {
    @ParameterizedTest
    @ValueSource(strings = {"shop//web", "shop/x/../web", "shop/./web", "shop/web/"})
    void shouldResolveSegmentsOnlyInMarathonsSyntax(String id) {
        assertThat(send("PUT", KIND, definition(id, "'command':'x'"), 422).toString())
                .contains("Must not have an empty");

        var older = "{\"id\":\"%s\",\"cmd\":\"x\"}".formatted(id);
        assertThat(send("POST", "/v2/apps", older, 201).path("id").asText()).isEqualTo("/shop/web");
    }
}

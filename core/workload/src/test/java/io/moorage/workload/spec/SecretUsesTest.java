package io.moorage.workload.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SecretUsesTest {
    /** Each '#' marks a reference that can be pinned. */
    private static final String DEFINITION = """
            {'image': {'name': 'api', 'login': 'login#'},
             'build': {'login': 'from#', 'secrets': {'npm': 'npm#'}},
             'env': {'A': {'secret': '/db/pw#'}, 'B': {'secret': 'db/pw@1'}, 'C': {'secret': 'followed'}, 'D': '{{secret text}}'},
             'files': {'a': {'secret': 'file#'}, 'b': '$1 {{ secret short# }} \\\\{{secret escaped}}',
                       'c': {'text': '{{secret long#}}'}, 'd': {'text': '{{secret literal}}', 'template': false}},
             'secrets': {'followed': 'restart'},
             'models': {'w': {'token': {'secret': 'hub#'}}, 'x': 'hf://a/b'},
             'notify': [{'secret': 'hook'}],
             'containers': {'one': {'env': {'A': {'secret': 'container#'}, 'C': {'secret': 'followed'}}}},
             'steps': {'one': {'env': {'A': {'secret': 'step#'}}}},
             'template': {'components': {'one': {'env': {'A': {'secret': 'component#'}}}}}}""";

    @Test
    void shouldFindAndPinEveryUseThatIsNeitherFollowedNorPinned() throws JsonProcessingException {
        var definition = json(DEFINITION.replace("#", ""));

        var names = SecretUses.names(definition);
        var pinned = SecretUses.pin(definition, names.stream().collect(Collectors.toMap(name -> name, name -> 7)));

        assertThat(String.join(" ", names))
                .isEqualTo("component container db/pw file followed from hub login long npm short step");
        assertThat(pinned).isEqualTo(json(DEFINITION.replace("#", "@7")));
        assertThat(definition).isEqualTo(json(DEFINITION.replace("#", "")));
    }

    @Test
    void shouldStopGeneratingOnlyTheSecretsThatItPins() throws JsonProcessingException {
        var definition =
                json("{'env': {'A': {'secret': 'a', 'generate': true}, 'B': {'secret': 'b', 'generate': true}}}");

        assertThat(SecretUses.pin(definition, Map.of("a", 2)))
                .isEqualTo(json("{'env': {'A': {'secret': 'a@2'}, 'B': {'secret': 'b', 'generate': true}}}"));
    }

    private static JsonNode json(String text) throws JsonProcessingException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }
}

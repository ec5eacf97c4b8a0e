package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class JsonTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String SAMPLE = """
            {"a":[1,-2147483649,92233720368547758070,0.10,1e400,-0.0,true,false,null,[],{}],"b":{"c":"é\\n\\u0001","c":2},"":""}""";

    @Test
    void shouldReadAndWriteDamagedTextsAsAnObjectMapperDoes() throws JsonProcessingException {
        var random = new Random(1);
        assertSameAsMapper(SAMPLE);
        for (var text : List.of("", " ", "null", "1 2", "<html>", "]", "[".repeat(5_000))) {
            assertSameAsMapper(text);
        }
        for (int i = 0; i < 2_000; i++) {
            int from = random.nextInt(SAMPLE.length());
            int to = random.nextInt(from, SAMPLE.length() + 1);
            assertSameAsMapper(SAMPLE.substring(0, from) + SAMPLE.substring(to));
        }
    }

    @Test
    void shouldWriteNodesThatNoTextProduces() throws JsonProcessingException {
        var node = Json.object()
                .put("decimal", new BigDecimal("1.50"))
                .put("float", 0.1f)
                .put("bytes", new byte[] {1});
        node.putPOJO("list", List.of("a", "b")).set("missing", MissingNode.getInstance());

        assertWrittenAsByMapper(node);
    }

    private static void assertSameAsMapper(String text) throws JsonProcessingException {
        JsonNode expected;
        try {
            expected = MAPPER.readTree(text);
        } catch (JsonProcessingException notJson) {
            expected = MissingNode.getInstance();
        }
        assertThat((Object) Json.read(text)).as(text).isEqualTo(expected);
        assertWrittenAsByMapper(expected);
    }

    private static void assertWrittenAsByMapper(JsonNode node) throws JsonProcessingException {
        assertThat(Json.compact(node)).isEqualTo(node.toString());
        assertThat(Json.pretty(node))
                .isEqualTo(MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(node));
    }
}

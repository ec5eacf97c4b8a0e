package io.moorage.protocol.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordJsonTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    public record Name(String id) {}

    public record Sample(
            @Field(inline = true) Name name,
            @Field(name = "is_on") boolean on,
            int count,
            Optional<Long> size,
            Optional<Duration> timeoutSeconds,
            @Field(acceptsNull = true) Optional<Instant> at,
            List<Name> parts,
            @Field(expected = "amounts by name") Map<String, Double> amounts) {}

    public record Parent(@Field(nullable = true) Optional<Name> child) {}

    public record Extended(int count, @Field(inline = true) Optional<Name> name) {}

    private static JsonNode json(String text) throws JsonProcessingException {
        return MAPPER.readTree(text.replace('\'', '"'));
    }

    private static Sample sample(Random random) {
        return new Sample(
                new Name("\"\n" + (char) random.nextInt(0x500)),
                random.nextBoolean(),
                random.nextInt(),
                Optional.of(random.nextLong()).filter(any -> random.nextBoolean()),
                Optional.of(Duration.ofMillis(random.nextInt())).filter(any -> random.nextBoolean()),
                Optional.of(Instant.ofEpochMilli(random.nextLong(1L << 42))).filter(any -> random.nextBoolean()),
                random.ints(random.nextInt(3))
                        .mapToObj(id -> new Name("n" + id))
                        .toList(),
                Map.of("cpus", random.nextDouble()));
    }

    @Test
    void shouldWriteNullForAnEmptyNullableField() throws Exception {
        assertThat(RecordWriter.write(new Parent(Optional.empty()))).isEqualTo(json("{'child': null}"));
        assertThat(RecordWriter.write(new Parent(Optional.of(new Name("a")))))
                .isEqualTo(json("{'child': {'id': 'a'}}"));
    }

    @Test
    void shouldOmitTheFieldsOfAnEmptyInlineRecord() throws Exception {
        var forms = Map.of(
                new Extended(1, Optional.empty()),
                json("{'count': 1}"),
                new Extended(1, Optional.of(new Name("a"))),
                json("{'count': 1, 'id': 'a'}"));
        forms.forEach((value, json) -> {
            assertThat(RecordWriter.write(value).toString()).isEqualTo(json.toString());
            assertThat(RecordReader.RESPONSE.read(json, Extended.class)).isEqualTo(value);
        });
        var schemas = MAPPER.createObjectNode();
        new RecordSchemas(schemas).add(Extended.class);
        assertThat(schemas.findValues("required")).containsExactly(json("['count']"));
    }

    @Test
    void shouldReadWhatItWrites() throws Exception {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var sample = sample(random);
            var sent = MAPPER.readTree(RecordWriter.write(sample).toString());
            for (var reader : RecordReader.values()) {
                assertThat(reader.read(sent, Sample.class)).isEqualTo(sample);
            }
        }
    }

    @Test
    void shouldNameTheFieldOfEveryInvalidRequestAndAcceptEveryResponse() throws Exception {
        var values = json("[null, true, 1.5, -3, 1e400, 99999999999999999999, '', 'x', [], [1], [{}], {}, {'a': 'b'}]");
        var names = new ArrayList<>(RecordReader.fieldNames(Sample.class));
        names.sort(null);
        var random = new Random(2);
        int rejected = 0;
        for (int i = 0; i < 2_000; i++) {
            var changed = RecordWriter.write(sample(random));
            changed.set(names.get(random.nextInt(names.size())), values.get(random.nextInt(values.size())));
            assertThat(RecordReader.RESPONSE.read(changed, Sample.class).parts())
                    .hasSizeLessThan(3);
            try {
                RecordReader.REQUEST.read(changed, Sample.class);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageMatching("'\\w+' must be .*\\.");
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1_000, 1_999);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'is_on': 'true'}        | 'is_on' must be true or false.
            {'size': null}           | 'size' must be a number.
            {'count': 1.5}           | 'count' must be an integer.
            {'count': '1'}           | 'count' must be a number.
            {'at': 'today'}          | 'at' must be a timestamp such as 2026-01-31T22:00:00Z.
            {'parts': [1]}           | 'parts' must be a list of objects.
            {'parts': [{'name': 1}]} | Unknown field 'name'. Valid fields: id.
            {'amounts': []}          | 'amounts' must be amounts by name.
            {'amounts': {'mem': ''}} | 'mem' must be a number.
            """)
    void shouldSayWhatIsWrongWithARequest(String change, String message) throws Exception {
        var request = RecordWriter.write(sample(new Random(3))).setAll((ObjectNode) json(change));

        assertThatThrownBy(() -> RecordReader.REQUEST.read(request, Sample.class))
                .hasMessage(message);
    }

    @Test
    void shouldReadNullAsAbsentWhereTheFieldAcceptsIt() {
        var request = RecordWriter.write(sample(new Random(3))).putNull("at");

        assertThat(RecordReader.REQUEST.read(request, Sample.class).at()).isEmpty();
    }

    @Test
    void shouldReadTheResponseOfAnotherVersion() throws Exception {
        assertThat(RecordReader.RESPONSE.read(json("{'id': 'a', 'later': 1}"), Sample.class))
                .isEqualTo(new Sample(
                        new Name("a"),
                        false,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Map.of()));
    }

    @Test
    void shouldDeriveSchemas() throws Exception {
        var schemas = MAPPER.createObjectNode();

        new RecordSchemas(schemas).add(Sample.class);

        assertThat(schemas.get("Name"))
                .isEqualTo(json("{'type': 'object', 'properties': {'id': {'type': 'string'}}, 'required': ['id']}"));
        assertThat(schemas.at("/Sample/allOf/0")).isEqualTo(RecordSchemas.reference("Name"));
        assertThat(schemas.at("/Sample/allOf/1/required")).isEqualTo(json("['is_on', 'count', 'parts', 'amounts']"));
        assertThat(schemas.at("/Sample/allOf/1/properties/at"))
                .isEqualTo(json("{'type': 'string', 'format': 'date-time'}"));
    }
}

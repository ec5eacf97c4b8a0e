package io.moorage.framework.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.RecordMapper;
import io.moorage.workload.state.StateReader;
import io.moorage.workload.state.StoredJson;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Converts records to the stored JSON of the service and cron frameworks. Times are epoch milliseconds. Optionals,
 * collections, numbers and flags are left out if they are empty, zero or false. Any other field is required.
 */
public final class StoredRecords {
    private final JsonMapper mapper;

    /** The conversion of a type whose stored form differs from its components. */
    public record Form<T>(Class<T> type, BiConsumer<ObjectNode, T> write, Function<JsonNode, T> read) {
        private void addTo(SimpleModule module) {
            module.addSerializer(type, new JsonSerializer<>() {
                @Override
                public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                    var json = JsonText.object();
                    write.accept(json, value);
                    json.serialize(out, provider);
                }
            });
            module.addDeserializer(type, new JsonDeserializer<>() {
                @Override
                public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                    return read.apply(context.readTree(in));
                }
            });
        }
    }

    public StoredRecords(Form<?>... forms) {
        var module = new SimpleModule();
        List.of(forms).forEach(form -> form.addTo(module));
        var always = JsonInclude.Include.ALWAYS;
        mapper = RecordMapper.builder()
                .addModule(module)
                .enable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .disable(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_DEFAULT, always))
                .withConfigOverride(
                        String.class, text -> text.setIncludeAsProperty(JsonInclude.Value.construct(always, always)))
                .build();
    }

    /** Inspects the types now. Otherwise the first record of each waits tens of milliseconds for that. */
    public void warmUp(Class<?>... types) {
        for (var type : types) {
            mapper.readerFor(type);
            mapper.writerFor(type);
        }
    }

    public ObjectNode write(int version, Object record) {
        return StoredJson.begin(version).setAll(mapper.<ObjectNode>valueToTree(record));
    }

    /** Returns the text of {@link #write} without building the tree, for a record that has a required field. */
    public Blob encode(int version, Object record) {
        try {
            return Blob.utf8("{\"" + StateReader.VERSION + "\":" + version + ","
                    + mapper.writeValueAsString(record).substring(1));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Throws {@link IllegalArgumentException} if the record is unreadable. */
    public <T> T read(JsonNode json, Class<T> type) {
        try {
            return mapper.treeToValue(json, type);
        } catch (JsonProcessingException e) {
            // Operators see this text, and cannot follow Jackson's advice to programmers.
            throw new IllegalArgumentException(e.getOriginalMessage().replaceFirst(" \\(index \\d+\\).*", ""), e);
        }
    }
}

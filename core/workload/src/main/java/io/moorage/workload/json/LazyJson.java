package io.moorage.workload.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.node.POJONode;
import io.moorage.api.Internal;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * JSON that is built while it is printed. A tree takes about ten times the memory of its text, so long lists use this to
 * hold only one element's tree at a time.
 */
@Internal
public final class LazyJson {
    private LazyJson() {}

    /** Returns a placeholder that can be printed but not inspected. */
    public static JsonNode of(Supplier<? extends JsonNode> json) {
        return new POJONode(new Deferred(json));
    }

    private record Deferred(Supplier<? extends JsonNode> json) implements JsonSerializable {
        @Override
        public void serialize(JsonGenerator out, SerializerProvider provider) throws IOException {
            json.get().serialize(out, provider);
        }

        @Override
        public void serializeWithType(JsonGenerator out, SerializerProvider provider, TypeSerializer types)
                throws IOException {
            serialize(out, provider);
        }
    }
}

package io.moorage.master.server;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.endpoints.BoundedBody;
import io.moorage.protocol.Confidential;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.RecordReader;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.jackson.DatabindCodec;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the small JSON objects that operators send, and responds with 400 to anything else. No body is an empty object. */
public final class JsonBody {
    /** Enough for the largest manifest of a bundle. A tree takes about 40 bytes for each token. */
    private static final int TOKENS_MAX = 600_000;

    private static final ObjectReader PARSER = DatabindCodec.mapper()
            .reader()
            .with(DatabindCodec.mapper()
                    .getFactory()
                    .copy()
                    .setStreamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(TOKENS_MAX)
                            .build()))
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String NO_OBJECT = "The request body must be a JSON object.";

    private JsonBody() {}

    /** Rejects a field that the request record lacks, because it may be misspelled. */
    public static void read(RoutingContext context, Operation.Request<?> request, Consumer<ObjectNode> reader) {
        BoundedBody.read(context.vertx(), context.request(), request.bytesMax(), bytes -> {
            try {
                var body = parse(bytes);
                rejectUnknown(body, RecordReader.fieldNames(request.type()));
                if (!Confidential.class.isAssignableFrom(request.type())) {
                    AuditLog.asked(context, body);
                }
                reader.accept(body);
            } catch (IllegalArgumentException invalid) {
                Answers.refuse(context, 400, String.valueOf(invalid.getMessage()));
            } catch (RuntimeException e) {
                context.fail(e);
            }
        });
    }

    private static ObjectNode parse(Buffer bytes) {
        try {
            if ((bytes.length() == 0 ? PARSER.createObjectNode() : PARSER.readTree(bytes.getBytes()))
                    instanceof ObjectNode body) {
                return body;
            }
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException("The request body has too many values, or is nested too deeply.", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(NO_OBJECT, e);
        }
        throw new IllegalArgumentException(NO_OBJECT);
    }

    private static void rejectUnknown(ObjectNode body, Set<String> known) {
        for (var field : body.properties()) {
            if (!known.contains(field.getKey())) {
                throw new IllegalArgumentException("Unknown field '%s' in the request body. Valid fields: %s."
                        .formatted(field.getKey(), String.join(", ", new TreeSet<>(known))));
            }
        }
    }
}

package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.RecordReader;
import io.moorage.protocol.json.RecordWriter;
import java.util.Optional;

/** A request for an operation of the native API, with request record {@code Q} and response record {@code R}. */
public record ApiRequest<Q, R>(Operation<Q, R> operation, String url, Optional<JsonNode> body, boolean slow) {
    public static <Q, R> ApiRequest<Q, R> of(Operation<Q, R> operation, String... pathParameters) {
        return new ApiRequest<>(operation, operation.url(pathParameters), Optional.empty(), false);
    }

    public ApiRequest<Q, R> with(Q request) {
        return new ApiRequest<>(operation, url, Optional.of(RecordWriter.write((Record) request)), slow);
    }

    public ApiRequest<Q, R> query(String name, Object value) {
        var separator = url.contains("?") ? "&" : "?";
        return new ApiRequest<>(
                operation, url + separator + name + "=" + MasterClient.query(value.toString()), body, slow);
    }

    /** Adds the parameter if it has a value. */
    public ApiRequest<Q, R> query(String name, Optional<String> value) {
        return value.isPresent() ? query(name, value.get()) : this;
    }

    /** Returns a request whose response the master may take minutes to prepare. */
    public ApiRequest<Q, R> takingMinutes() {
        return new ApiRequest<>(operation, url, body, true);
    }

    /** Reads the response record from a successful answer. */
    public R read(Answer answer) {
        return RecordReader.RESPONSE.read(answer.json(), operation.responseType());
    }
}

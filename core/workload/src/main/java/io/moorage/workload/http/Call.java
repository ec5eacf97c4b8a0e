package io.moorage.workload.http;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.Request;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A view of an HTTP request for routing, with access to path segments, query parameters and the JSON body.
 *
 * @param segments the non-empty path segments
 */
@Experimental
public record Call(Request request, List<String> segments) {
    public Call {
        segments = List.copyOf(segments);
    }

    public static Call of(Request request) {
        // Doubled and trailing slashes are common: ids begin with one and naive clients concatenate.
        return new Call(
                request,
                Arrays.stream(request.path().split("/", -1))
                        .filter(segment -> !segment.isEmpty())
                        .toList());
    }

    /** Returns a view of the same request whose segments start at the given index. */
    public Call from(int segment) {
        return new Call(request, segments.subList(Math.min(segment, segments.size()), segments.size()));
    }

    /** Returns the first segment, or an empty string if there is none. */
    public String resource() {
        return segments.isEmpty() ? "" : segments.get(0);
    }

    /** Returns the segments after the first. */
    public List<String> rest() {
        return segments.isEmpty() ? List.of() : segments.subList(1, segments.size());
    }

    public String method() {
        return request.method();
    }

    public String path() {
        return request.path();
    }

    /** Returns the last value of the query parameter, if present. */
    public Optional<String> parameter(String name) {
        var values = parameters(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(values.get(values.size() - 1));
    }

    public List<String> parameters(String name) {
        return request.query().getOrDefault(name, List.of());
    }

    /** Returns {@code absent} if the parameter is missing; otherwise true unless its value is {@code false}. */
    public boolean flag(String name, boolean absent) {
        return parameter(name).map(value -> !value.equalsIgnoreCase("false")).orElse(absent);
    }

    public Parsed body() {
        return JsonText.parseBytes(request.body().toBytes());
    }

    /** Returns the body with the last value of each duplicate key, as Marathon and Chronos read it. */
    public Parsed bodyAllowingDuplicateKeys() {
        return JsonText.parseAllowingDuplicateKeys(request.body().toBytes());
    }

    /** Returns the declared media type if it is not JSON. A body without a content type is assumed to be JSON. */
    public Optional<String> foreignMediaType() {
        var type = request.headers().getOrDefault("content-type", "");
        var media = type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        return media.isEmpty() || media.equals("application/json") || media.endsWith("+json")
                ? Optional.empty()
                : Optional.of(media);
    }
}

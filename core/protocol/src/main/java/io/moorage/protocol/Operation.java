package io.moorage.protocol;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declaration of an HTTP operation. The master derives routing, authorization, forwarding, audit and the OpenAPI
 * document from it, and the CLI its requests.
 *
 * @param path the whole path, in which {@code {name}} is one segment and a final {@code {name*}} is the rest
 * @param <Q> the request record; {@link Empty} without a body, and {@code Void} if the handler reads the body itself
 * @param <R> the response record; {@code Void} if the handler writes the body itself
 */
public record Operation<Q, R>(
        String method,
        String path,
        Permission permission,
        String summary,
        StandbyMode standby,
        Consistency consistency,
        List<Parameter> parameters,
        Request<Q> request,
        Class<R> responseType,
        List<Response> responses) {
    /** The path below which the native API lies. */
    public static final String ROOT = "/moorage/v1";

    /** The method of an operation whose handler accepts or rejects methods itself. */
    public static final String ANY_METHOD = "*";

    private static final int BODY_BYTES_DEFAULT = 16 * 1024;

    /** The body that an operation accepts. */
    public record Request<Q>(Class<Q> type, Optional<Content> content, int bytesMax) {}

    /** A documented response. {@code committed} ones carry the header {@code X-Moor-Sequence}. */
    public record Response(int status, String description, boolean committed, List<Content> contents) {}

    public static Builder<Empty> get(String path, Permission permission, String summary) {
        return builder("GET", ROOT + path, permission, summary);
    }

    public static Builder<Empty> post(String path, Permission permission, String summary) {
        return builder("POST", ROOT + path, permission, summary);
    }

    public static Builder<Empty> put(String path, Permission permission, String summary) {
        return builder("PUT", ROOT + path, permission, summary);
    }

    public static Builder<Empty> delete(String path, Permission permission, String summary) {
        return builder("DELETE", ROOT + path, permission, summary);
    }

    /** Starts an operation that the OpenAPI document omits, such as one of Mesos. The path is absolute. */
    public static Builder<Empty> external(String method, String path, Permission permission) {
        return builder(method, path, permission, "");
    }

    private static Builder<Empty> builder(String method, String path, Permission permission, String summary) {
        var noBody = new Request<>(Empty.class, Optional.empty(), BODY_BYTES_DEFAULT);
        return new Builder<>(new Draft(method, path, permission, summary), noBody);
    }

    /** Returns the path with its parameters replaced by these values, in order, and percent-encoded. */
    public String url(String... values) {
        var url = new StringBuilder();
        int from = 0;
        for (var value : values) {
            int open = path.indexOf('{', from);
            if (open < 0) {
                throw new IllegalArgumentException("Too many values for '%s'.".formatted(path));
            }
            int close = path.indexOf('}', open);
            url.append(path, from, open).append(path.charAt(close - 1) == '*' ? encodeSegments(value) : encode(value));
            from = close + 1;
        }
        if (path.indexOf('{', from) >= 0) {
            throw new IllegalArgumentException("Too few values for '%s'.".formatted(path));
        }
        return url.append(path, from, path.length()).toString();
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String encodeSegments(String value) {
        return Stream.of(value.split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .map(Operation::encode)
                .collect(Collectors.joining("/"));
    }

    private static final class Draft {
        final String method;
        final String path;
        final Permission permission;
        final String summary;
        final List<Parameter> parameters = new ArrayList<>();
        final List<Response> responses = new ArrayList<>();
        StandbyMode standby;
        Consistency consistency = Consistency.NONE;

        Draft(String method, String path, Permission permission, String summary) {
            this.method = method;
            this.path = path;
            this.permission = permission;
            this.summary = summary;
            standby = StandbyMode.defaultFor(permission);
        }
    }

    /** Collects the optional parts. The method that names the main response completes the operation. */
    public static final class Builder<Q> {
        private final Draft draft;
        private final Request<Q> request;

        private Builder(Draft draft, Request<Q> request) {
            this.draft = draft;
            this.request = request;
        }

        /** Overrides the mode that follows from the permission. */
        public Builder<Q> onStandby(StandbyMode mode) {
            draft.standby = mode;
            return this;
        }

        public Builder<Q> needs(Consistency consistency) {
            draft.consistency = consistency;
            return this;
        }

        public Builder<Q> with(Parameter... parameters) {
            draft.parameters.addAll(List.of(parameters));
            return this;
        }

        public <T extends Record> Builder<T> accepts(Class<T> type) {
            return accepts(type, BODY_BYTES_DEFAULT);
        }

        public <T extends Record> Builder<T> accepts(Class<T> type, int bytesMax) {
            return new Builder<>(draft, new Request<>(type, Optional.of(Content.of(type)), bytesMax));
        }

        /** Declares a body that the handler reads itself. */
        public Builder<Void> accepts(Content content) {
            return new Builder<>(draft, new Request<>(Void.class, Optional.of(content), BODY_BYTES_DEFAULT));
        }

        /** Documents a further response. */
        public Builder<Q> or(int status, String description, Content... contents) {
            draft.responses.add(new Response(status, description, false, List.of(contents)));
            return this;
        }

        public <R extends Record> Operation<Q, R> returns(Class<R> type) {
            return returns(200, "", type);
        }

        public <R extends Record> Operation<Q, R> returns(int status, String description, Class<R> type) {
            return build(type, new Response(status, description, false, List.of(Content.of(type))));
        }

        /** Declares a response that the handler writes itself. */
        public Operation<Q, Void> returns(Content... contents) {
            return returns(200, "", contents);
        }

        public Operation<Q, Void> returns(int status, String description, Content... contents) {
            return build(Void.class, new Response(status, description, false, List.of(contents)));
        }

        /** Declares that the response is sent once a change is committed. */
        public Operation<Q, Empty> commits() {
            return commits(Empty.class);
        }

        public <R extends Record> Operation<Q, R> commits(Class<R> type) {
            return build(type, new Response(200, "The change is committed.", true, List.of(Content.of(type))));
        }

        private <R> Operation<Q, R> build(Class<R> responseType, Response main) {
            draft.responses.addFirst(main);
            return new Operation<>(
                    draft.method,
                    draft.path,
                    draft.permission,
                    draft.summary,
                    draft.standby,
                    draft.consistency,
                    List.copyOf(draft.parameters),
                    request,
                    responseType,
                    List.copyOf(draft.responses));
        }
    }
}

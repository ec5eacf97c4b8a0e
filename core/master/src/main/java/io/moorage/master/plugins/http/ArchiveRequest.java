package io.moorage.master.plugins.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.Requester;
import io.moorage.master.server.HttpException;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A PUT of a tar archive to a workload of any kind. The kind receives it as a definition whose field {@code archive} is a bundle.
 *
 * @param definition without {@code archive}
 * @param query the parameters that are not fields
 */
public record ArchiveRequest(ObjectNode definition, Map<String, List<String>> query) {
    private static final String FIELD = "archive";
    private static final Pattern PATH = Pattern.compile(SchedulerDescription.WORKLOADS_PATH + "/([^/]+)/(.+)");
    private static final Pattern TYPE = Pattern.compile("(?i)application/(x-)?(g?tar|gzip|compressed-tar)\\s*(;.*)?");
    private static final Set<String> PARAMETERS = Set.of("dryRun", "include", "revision");

    /** Stores a request's archive as a bundle. */
    public interface Store {
        /** Passes the bundle's ID on, on the request's event loop, or responds with the failure. */
        void store(RoutingContext context, Role role, Consumer<String> next);
    }

    /** Returns empty for any other request. Throws an {@link HttpException} if the parameters cannot be fields. */
    static Optional<ArchiveRequest> of(HttpServerRequest request) {
        var type = Objects.requireNonNullElse(request.getHeader("content-type"), "");
        if (!request.method().equals(HttpMethod.PUT) || !TYPE.matcher(type).matches()) {
            return Optional.empty();
        }
        // A value may have a semicolon.
        var uri = new QueryStringDecoder(request.uri(), StandardCharsets.UTF_8, true, Integer.MAX_VALUE, true);
        var path = PATH.matcher(uri.path());
        if (!path.matches()) {
            return Optional.empty();
        }
        var definition = JsonNodeFactory.instance.objectNode();
        definition.put("moorage", 1).put("kind", path.group(1)).put("id", path.group(2));
        var query = new HashMap<String, List<String>>();
        uri.parameters().forEach((name, values) -> {
            if (PARAMETERS.contains(name)) {
                query.put(name, values);
            } else {
                values.forEach(value -> set(definition, name, value));
            }
        });
        return Optional.of(new ArchiveRequest(definition, query));
    }

    /** Sets a field, or with {@code FIELD.KEY} an entry of a map, which is always text. */
    private static void set(ObjectNode definition, String name, String value) {
        var names = name.split("\\.", 2);
        var field = definition.path(names[0]);
        boolean isEntry = names.length == 2;
        if (names[0].equals(FIELD)
                || !(field.isMissingNode() || (isEntry && field.isObject() && !field.has(names[1])))) {
            throw new HttpException(
                    400, "Cannot use the parameter '%.80s': the request sets it already. Remove it.".formatted(name));
        }
        if (isEntry) {
            definition.withObjectProperty(names[0]).put(names[1], value);
        } else if (value.equals("true") || value.equals("false")) {
            definition.put(name, Boolean.parseBoolean(value));
        } else {
            definition.put(name, value);
        }
    }

    /** Returns the role in which the workload's tasks read the bundle. */
    Role role(Requester caller) {
        var named = definition.has("role") ? new Role(definition.get("role").asText()) : caller.defaultRole();
        return Environment.ofId(definition.path("id").asText())
                .map(environment -> environment.role(named))
                .orElse(named);
    }

    /** Returns the path of the request to the kind. */
    String path() {
        return SchedulerDescription.WORKLOADS_PATH + "/"
                + definition.path("kind").asText();
    }

    String body(String bundle) {
        return definition.deepCopy().put(FIELD, bundle).toString();
    }
}

package io.moorage.protocol.api;

import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.PUBLIC;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Content;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The version and readiness of a master, and the state of its components. */
public final class StatusApi {
    public static final Operation<Empty, Void> GET_OPEN_API =
            Operation.get("/openapi.json", PUBLIC, "Get this document").returns(schema("OpenApi"));

    public static final Operation<Empty, Readiness> GET_READINESS = Operation.get(
                    "/ready", PUBLIC, "Check whether this master is ready")
            .or(503, "The master is not ready.", Content.of(Readiness.class))
            .returns(Readiness.class);

    public static final Operation<Empty, Version> GET_VERSION =
            Operation.get("/version", PUBLIC, "Get this master's version").returns(Version.class);

    public static final Operation<Empty, Void> GET_AUTHORITY = Operation.get(
                    "/cluster/authority", PUBLIC, "Get the CA certificate")
            .returns(
                    200,
                    "The certificate. A cluster without a secret responds with 404.",
                    media("application/x-pem-file"));

    public static final Operation<Empty, Grid> GET_GRID = Operation.get(
                    "/grid", READ, "Get the status of replication to standby masters")
            .returns(Grid.class);

    public static final Operation<Empty, Allocator> GET_ALLOCATOR = Operation.get(
                    "/allocator", READ, "Get the status of the allocator")
            .returns(200, "The status. Only a plugin has the optional fields.", Allocator.class);

    public record Readiness(
            boolean ready, Optional<String> leader, Optional<List<String>> missing, Optional<String> message) {}

    public record Version(String version, List<String> capabilities) {}

    public record Grid(
            @Field(oneOf = {"OFF", "WAITING", "STARTING", "RUNNING", "FAILED"})
            String phase,

            String reason,
            int port,
            int members,
            int lagTurns,
            long lagMillis,
            long failures,
            @Field(inline = true) Optional<GridWriter> writer) {}

    public record GridWriter(
            long term, long entries, long bytes, long appended, long pages, long pagesSequence, long gaps) {}

    public record Allocator(
            String name,
            String state,

            // This field and the next are for PreviousRelease.
            @Field("A constant for the previous release's CLI.")
            String defaults,

            @Field("A constant for the previous release's CLI.")
            String clusterDefaults,

            @Field(inline = true) Optional<AllocatorPlugin> plugin) {}

    public record AllocatorPlugin(
            String version,
            String reason,
            long plans,
            long offers,
            long cut,
            Map<String, Long> dropped,
            long failures) {}

    private StatusApi() {}
}

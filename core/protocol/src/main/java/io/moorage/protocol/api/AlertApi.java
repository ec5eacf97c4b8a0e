package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Permission.MANAGE_MASTERS;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;
import java.util.Optional;

/** The webhook that receives the cluster's problems. */
public final class AlertApi {
    public static final Operation<Empty, AlertStatus> GET_ALERTS = Operation.get(
                    "/alerts", READ, "Get the open alerts and the state of their delivery")
            .needs(DECISIONS)
            .returns(200, "A caller who may not view everything gets only `enabled`.", AlertStatus.class);

    public static final Operation<Empty, AlertTest> TEST_ALERTS =
            Operation.post("/alerts/test", MANAGE_MASTERS, "Send a test alert").returns(AlertTest.class);

    public record AlertStatus(
            boolean enabled,

            @Field("The webhook's domain, without the parts of its URL that may be secret.")
            Optional<String> receiver,

            List<ClusterAlert> open,

            @Field("The number of messages that wait for delivery.")
            int queued,

            Optional<String> deliveredAt,

            @Field("Why the oldest queued message has not been delivered.")
            Optional<String> error) {}

    public record ClusterAlert(
            @Field("The same for as long as the problem lasts, and when it returns.")
            String id,

            @Field(oneOf = {"critical", "warning"}) String severity,
            String type,
            String subjectType,
            String subject,
            String title,
            String since) {}

    public record AlertTest(boolean delivered, Optional<String> error) {}

    private AlertApi() {}
}

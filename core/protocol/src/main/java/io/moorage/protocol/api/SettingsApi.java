package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.MANAGE_RULES;

import io.moorage.protocol.Confidential;
import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settings that all masters share. No operation returns a secret value. */
public final class SettingsApi {
    private static final int BODY_BYTES_MAX = 1 << 20;

    public static final Operation<Empty, ClusterSettings> GET_SETTINGS = Operation.get(
                    "/settings", MANAGE_RULES, "Get the cluster's settings")
            .needs(LEADER)
            .returns(ClusterSettings.class);

    public static final Operation<SettingValues, ChangedSettings> CHANGE_SETTINGS = Operation.post(
                    "/settings", MANAGE_RULES, "Change the named settings, all or none")
            .accepts(SettingValues.class, BODY_BYTES_MAX)
            .commits(ChangedSettings.class);

    public record ClusterSettings(List<ClusterSetting> settings) {}

    public record ClusterSetting(
            @Field("Also the name of a master's flag.") String name,

            @Field("Absent if the default applies. Secrets and certificates are only described.")
            Optional<String> value,

            String defaultValue,
            String description,

            @Field("A principal, or the master whose flag was stored.")
            Optional<String> changedBy,

            Optional<Instant> changedAt,

            @Field("Set if the leader's flag has no effect, or the leader cannot read the value.")
            Optional<String> warning) {}

    public record SettingValues(
            @Field("Values by name, written as in flags, but with the content of a file instead of its path.")
            Optional<Map<String, String>> set,

            @Field("The settings that return to their defaults.")
            Optional<List<String>> unset)
            implements Confidential {}

    public record ChangedSettings(
            List<String> changed,

            @Field("What a change still needs, such as a restart or a copy.")
            List<String> notes) {}

    private SettingsApi() {}
}

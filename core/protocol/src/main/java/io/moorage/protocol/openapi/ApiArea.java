package io.moorage.protocol.openapi;

import io.moorage.protocol.Operation;
import io.moorage.protocol.api.AcmeApi;
import io.moorage.protocol.api.AgentApi;
import io.moorage.protocol.api.AgentLinkApi;
import io.moorage.protocol.api.AlertApi;
import io.moorage.protocol.api.BackupApi;
import io.moorage.protocol.api.BundleApi;
import io.moorage.protocol.api.CertificateApi;
import io.moorage.protocol.api.ClusterResourceApi;
import io.moorage.protocol.api.DiscoveryApi;
import io.moorage.protocol.api.ExplainApi;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.ListApi;
import io.moorage.protocol.api.LogApi;
import io.moorage.protocol.api.LoginApi;
import io.moorage.protocol.api.MaintenanceApi;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.protocol.api.MeshApi;
import io.moorage.protocol.api.MetricsApi;
import io.moorage.protocol.api.NamedVolumeApi;
import io.moorage.protocol.api.PeerApi;
import io.moorage.protocol.api.PluginApi;
import io.moorage.protocol.api.RightsApi;
import io.moorage.protocol.api.RoleApi;
import io.moorage.protocol.api.RulesApi;
import io.moorage.protocol.api.SecretApi;
import io.moorage.protocol.api.SettingsApi;
import io.moorage.protocol.api.SetupApi;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.StateApi;
import io.moorage.protocol.api.StatusApi;
import io.moorage.protocol.api.StoreApi;
import io.moorage.protocol.api.TaskApi;
import io.moorage.protocol.api.TokenApi;
import io.moorage.protocol.api.UsageApi;
import io.moorage.protocol.api.ViewApi;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.protocol.api.WebhookApi;
import io.moorage.protocol.api.WorkloadApi;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** A tag of the OpenAPI document, and the classes whose constants are its operations. */
public record ApiArea(String tag, String description, List<Class<?>> declarations) {
    public static final List<ApiArea> ALL = List.of(
            new ApiArea(
                    "cluster",
                    "Masters and their components",
                    List.of(
                            StatusApi.class,
                            MembershipApi.class,
                            DiscoveryApi.class,
                            CertificateApi.class,
                            AcmeApi.class)),
            new ApiArea("state", "The whole state and its changes", List.of(StateApi.class)),
            new ApiArea("agents", "Agents and draining", List.of(AgentApi.class, MeshApi.class)),
            new ApiArea(
                    "monitoring",
                    "Prometheus targets, agent metrics and alerts",
                    List.of(MetricsApi.class, AlertApi.class)),
            new ApiArea("reservations", "Reservations and persistent volumes", List.of(VolumeApi.class)),
            new ApiArea("volumes", "Named volumes and their snapshots", List.of(NamedVolumeApi.class)),
            new ApiArea("maintenance", "Maintenance windows", List.of(MaintenanceApi.class)),
            new ApiArea(
                    "roles",
                    "Quotas, weights, priorities, fair shares and cluster resources",
                    List.of(RoleApi.class, SharingApi.class, ClusterResourceApi.class)),
            new ApiArea(
                    "tasks",
                    "Sandbox files, exec, measured usage and history",
                    List.of(TaskApi.class, HistoryApi.class, LogApi.class)),
            new ApiArea("explanations", "Why work is waiting", List.of(ExplainApi.class)),
            new ApiArea("views", "The output of reading commands", List.of(ViewApi.class)),
            new ApiArea("plugins", "Plugins of the master and agents", List.of(PluginApi.class)),
            new ApiArea(
                    "security",
                    "Access tokens, secrets and rules",
                    List.of(
                            TokenApi.class,
                            LoginApi.class,
                            RightsApi.class,
                            SecretApi.class,
                            RulesApi.class,
                            SettingsApi.class)),
            new ApiArea("backup", "Backup and restore", List.of(BackupApi.class)),
            new ApiArea(
                    "workloads",
                    "Workloads of every kind",
                    List.of(WorkloadApi.class, BundleApi.class, WebhookApi.class)),
            new ApiArea("store", "The store of bundles, logs and outputs", List.of(StoreApi.class)),
            new ApiArea("batch", "Batch jobs and workflows", List.of()),
            new ApiArea("lists", "Paged lists for the console", List.of(ListApi.class)),
            new ApiArea("usage", "Usage history and cost", List.of(UsageApi.class)),
            new ApiArea(
                    "internal",
                    "Traffic between masters and agents",
                    List.of(AgentLinkApi.class, PeerApi.class, SetupApi.class)));

    private static final Pattern WORD_START = Pattern.compile("_(\\w)");

    /** Returns the operations by their IDs. The constant {@code LIST_QUOTAS} has the ID {@code listQuotas}. */
    public Map<String, Operation<?, ?>> operations() {
        var operations = new LinkedHashMap<String, Operation<?, ?>>();
        for (var declaration : declarations) {
            for (var field : declaration.getFields()) {
                if (value(field) instanceof Operation<?, ?> operation) {
                    var id = WORD_START.matcher(field.getName().toLowerCase(Locale.ROOT));
                    operations.put(id.replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT)), operation);
                }
            }
        }
        return operations;
    }

    private static Object value(Field constant) {
        try {
            return constant.get(null);
        } catch (IllegalAccessException e) {
            throw new LinkageError("Cannot read '%s'.".formatted(constant), e);
        }
    }
}

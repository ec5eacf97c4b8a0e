package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NetworkSpec;
import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Lists instances for Prometheus' HTTP service discovery, with the labels of its Marathon discovery. */
final class PrometheusTargets {
    private static final String PREFIX = "__meta_marathon_";
    private static final Pattern INVALID = Pattern.compile("[^a-zA-Z0-9_]");

    private PrometheusTargets() {}

    static ArrayNode write(ServiceState state, Collection<App> apps, Call call) {
        var names = call.parameters("port");
        Predicate<Instance> wanted = call.flag("unhealthy", false)
                ? instance -> instance.running() && !instance.stopping()
                : Instance::serves;
        var groups = JsonText.array();
        apps.stream()
                .flatMap(app -> InstanceAddress.of(state, app, wanted).stream())
                .forEach(address -> {
                    for (int index = 0; index < address.endpoints().size(); index++) {
                        var port = address.endpoints().get(index).port();
                        if (port.protocol().contains("tcp")
                                && (names.isEmpty()
                                        || port.name().filter(names::contains).isPresent())) {
                            writeGroup(
                                    groups.addObject(),
                                    address,
                                    index,
                                    call.request().caller().policy());
                        }
                    }
                });
        return groups;
    }

    private static void writeGroup(ObjectNode json, InstanceAddress address, int index, LaunchPolicy policy) {
        var endpoint = address.endpoints().get(index);
        var app = address.launched();
        var host = endpoint.host().contains(":") ? "[" + endpoint.host() + "]" : endpoint.host();
        json.putArray("targets").add(host + ":" + endpoint.number());
        var labels = json.putObject("labels")
                .put(PREFIX + "app", app.id().value())
                .put(PREFIX + "task", address.instance().taskId().value())
                .put(PREFIX + "image", app.spec().image().orElse(""))
                .put(PREFIX + "port_index", Integer.toString(index))
                .put(PREFIX + "port_name", endpoint.port().name().orElse(""))
                .put(PREFIX + "role", app.roles().role().value())
                .put(PREFIX + "host", address.instance().place().host());
        // The default roles admit monitoring without a grant.
        ProtectionJson.of(app, policy)
                .filter(setting -> ServiceProtection.covers(app.roles().role()))
                .ifPresent(setting -> labels.put(PREFIX + "protected", "true"));
        putAll(labels, "app_label_", app.labels());
        putAll(
                labels,
                app.networking().mode() == NetworkSpec.Mode.HOST ? "port_definition_label_" : "port_mapping_label_",
                endpoint.port().labels());
    }

    private static void putAll(ObjectNode json, String kind, Map<String, String> labels) {
        labels.forEach(
                (name, value) -> json.put(PREFIX + kind + INVALID.matcher(name).replaceAll("_"), value));
    }
}

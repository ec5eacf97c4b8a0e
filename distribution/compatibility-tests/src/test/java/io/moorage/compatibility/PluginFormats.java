package io.moorage.compatibility;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StoredJson;
import io.moorage.workload.supervisor.MemberTask;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The state tables of the workload library, and the state of plugins that are not on the class path. */
final class PluginFormats {
    private static final ClassLoader PLUGINS = new URLClassLoader(
            new URL[] {
                classesOf("frameworks/engines"),
                classesOf("frameworks/pools"),
                classesOf("frameworks/applications"),
                classesOf("frameworks/repositories"),
                classesOf("frameworks/postgres"),
                classesOf("plugins/cni")
            },
            PluginFormats.class.getClassLoader());

    private PluginFormats() {}

    static List<Format<?>> all() {
        return List.of(
                table("volume-binding", record("workload.volume.Bindings$Row")),
                table("gang-member", MemberTask.class),
                table("engines-cluster", record("engines.cluster.Cluster")),
                table("engines-component", record("engines.cluster.ComponentHistory")),
                table("engines-task", record("engines.cluster.Instance")),
                table("pools-pool", record("pools.fleet.Pool")),
                table("pools-machine", record("pools.fleet.Rental")),
                table("pools-cost", record("pools.cost.CostLedger$Hour")),
                table("pools-charged", record("pools.cost.CostLedger$Progress")),
                table("application-status", record("applications.Status")),
                table("repository-status", record("repositories.Status")),
                table("postgres-status", record("postgres.Status")),
                plainJson("cni-namespace", record("plugin.cni.NetworkNamespace$State")));
    }

    /** Loads a class by its name below {@code io.moorage}. */
    static Class<?> load(String name) {
        try {
            return PLUGINS.loadClass("io.moorage." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "Cannot load '%s'. Build the plugins, or update its name here.".formatted(name), e);
        }
    }

    private static Class<? extends Record> record(String name) {
        return load(name).asSubclass(Record.class);
    }

    private static <T extends Record> Format<T> table(String name, Class<T> type) {
        var empty = new StateStore(Map.of()).table(name, type);
        return Format.json(name, type, row -> StoredJson.begin(1).set("fields", empty.toJson(row)), json -> {
            var table = new StateStore(Map.of(name + "/row", Blob.utf8(json.toString()))).table(name, type);
            return table.get("row")
                    .orElseThrow(() ->
                            new IllegalArgumentException(table.unreadable().toString()));
        });
    }

    private static <T> Format<T> plainJson(String name, Class<T> type) {
        return Format.json(
                name, type, Trees.JSON::<ObjectNode>valueToTree, json -> Trees.JSON.convertValue(json, type));
    }

    private static URL classesOf(String module) {
        try {
            return Path.of("../..", module, "target/classes").toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}

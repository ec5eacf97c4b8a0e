package io.moorage.pools.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.bundled.BundledFields;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes a pool in the format {@code moorage: 1}. */
public final class PoolWriter {
    private PoolWriter() {}

    public static ObjectNode write(PoolSpec spec, Optional<Duration> lifetime) {
        var account = spec.account();
        var json = BundledFields.pool()
                .begin(spec.id())
                .put("provider", account.provider())
                .put("min", spec.min())
                .put("max", spec.max())
                .put("idle", Units.text(spec.idle()))
                .put("joinTimeout", Units.text(spec.joinTimeout()))
                .put("rebalance", spec.rebalance());
        if (!account.role().equals(Role.DEFAULT)) {
            json.put("role", account.role().value());
        }
        texts(json, "settings", account.settings());
        texts(json, "secrets", account.secrets());
        texts(json, "attributes", spec.attributes());
        spec.types().forEach(type -> type(json.withObjectProperty("types").putObject(type.name()), type));
        spec.runtimes().forEach(json.putArray("runtimes")::add);
        spec.domain().ifPresent(domain -> json.put("domain", domain.region() + "/" + domain.zone()));
        spec.budgetPerHour().ifPresent(budget -> json.put("budgetPerHour", budget));
        spec.notice().ifPresent(notice -> json.put("notice", Units.text(notice)));
        lifetime.ifPresent(time -> json.put("removeAfter", Units.text(time)));
        return json;
    }

    private static void type(ObjectNode json, PoolType type) {
        json.put("pricePerHour", type.pricePerHour()).put("interruptible", type.interruptible());
        new TreeMap<>(type.resources()).forEach((name, amount) -> {
            switch (name) {
                case Resources.MEM, Resources.DISK -> json.put(name, Units.size(amount));
                case Resources.CPUS, Resources.GPUS -> json.put(name, amount);
                default -> json.withObjectProperty("resources").put(name, amount);
            }
        });
        texts(json, "settings", type.settings());
    }

    private static void texts(ObjectNode json, String field, Map<String, String> values) {
        new TreeMap<>(values).forEach(json.putObject(field)::put);
    }
}

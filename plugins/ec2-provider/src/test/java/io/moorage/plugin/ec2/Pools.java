package io.moorage.plugin.ec2;

import io.moorage.api.Resources;
import io.moorage.api.machine.MachineRequest;
import io.moorage.api.machine.MachineType;
import io.moorage.api.machine.ProviderContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Settings and requests for tests. */
final class Pools {
    static final int ENDPOINT_PORT = 4566;
    static final MachineType ON_DEMAND = type(false, Map.of("instanceType", "m5.large"));
    static final MachineType SPOT = type(true, Map.of("instanceType", "c5.large"));
    static final Map<String, String> SETTINGS = Map.of(
            "region", "eu-west-1",
            "endpoint", "http://127.0.0.1:" + ENDPOINT_PORT,
            "accessKeyId", "test-key-id",
            "secretAccessKey", "test-secret-key\n",
            "launchTemplate", "agents");

    private Pools() {}

    /** Returns a pool whose settings are changed by these pairs of name and value. */
    static ProviderContext pool(String cluster, String... changes) {
        var settings = new HashMap<>(SETTINGS);
        for (int i = 0; i < changes.length; i += 2) {
            settings.put(changes[i], changes[i + 1]);
        }
        return new ProviderContext(cluster, "burst", settings);
    }

    static MachineType type(boolean interruptible, Map<String, String> settings) {
        return new MachineType("small", Resources.NONE, interruptible, settings);
    }

    static MachineRequest machine(String id, MachineType type) {
        return new MachineRequest(id, type, List.of("join", "token-of-" + id));
    }
}

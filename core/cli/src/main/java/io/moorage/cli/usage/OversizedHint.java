package io.moorage.cli.usage;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import java.util.Optional;

/** The lines with which other commands point to {@code moor usage oversized}. They cover the last hour, which is cheap. */
public final class OversizedHint {
    private OversizedHint() {}

    public static Optional<String> ofCluster(MasterClient master) {
        return anyRows(master, "")
                ? Optional.of("some workloads use far less than they request; see 'moor usage oversized'.")
                : Optional.empty();
    }

    public static Optional<String> ofWorkload(MasterClient master, String id) {
        return anyRows(master, "&workload=" + MasterClient.query(id))
                ? Optional.of("It uses less than it requests. 'moor usage oversized --workload %s' suggests a size."
                        .formatted(id))
                : Optional.empty();
    }

    /** The hint is optional, so a master that cannot or may not report usage causes no error. */
    private static boolean anyRows(MasterClient master, String filter) {
        try {
            var response = master.get("/moorage/v1/usage/oversized?from=1h&limit=1" + filter);
            return response.ok() && response.json().path("total").asInt() > 0;
        } catch (FailedException unavailable) {
            return false;
        }
    }
}

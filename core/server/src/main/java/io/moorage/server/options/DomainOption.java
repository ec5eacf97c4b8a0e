package io.moorage.server.options;

import io.moorage.api.FaultDomain;
import io.moorage.cli.client.FailedException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where this host is; of a master, an agent, or both in one process. */
public final class DomainOption {
    @Option(
            names = "--domain",
            paramLabel = "REGION/ZONE",
            description = "fault domain of this host; agents outside the master's region are offered only to "
                    + "region-aware frameworks, and an agent can have a domain only if its master has one")
    private String domain = "";

    public Optional<FaultDomain> domain() {
        try {
            return FaultDomain.parse(domain);
        } catch (IllegalArgumentException malformed) {
            throw FailedException.usage(
                    "Invalid value for --domain: '%s'.".formatted(domain),
                    String.valueOf(malformed.getMessage()),
                    "Specify both region and zone, or omit the flag.");
        }
    }
}

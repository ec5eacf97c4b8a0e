package io.moorage.server.discovery;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.command.Verb;
import io.moorage.discovery.dns.DnsServer;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that adds a DNS server to a long-running command. The server runs until the process exits. */
public final class DnsOption {
    @Option(
            names = "--dns",
            paramLabel = "HOST:PORT",
            description = "serve names such as web.marathon.mesos over DNS at this address (default: off)")
    private Optional<String> dns = Optional.empty();

    /** Opens the port, so that a wrong address fails before anything else starts. */
    public Optional<DnsServer> listen(Verb verb) {
        return dns.map(text -> {
            var address = listenAddress(text, "--dns");
            try {
                var server = new DnsServer(address.host(), address.port());
                verb.say("DNS listening on %s:%d.".formatted(address.host(), server.port()));
                return server;
            } catch (IOException e) {
                throw FailedException.refused(
                        "Cannot serve DNS on %s.".formatted(text),
                        String.valueOf(e.getMessage()),
                        "Choose another address with --dns. Ports below 1024 need root.");
            }
        });
    }

    /** Parses an address that must name its port. */
    static MasterAddress listenAddress(String text, String flag) {
        if (!text.matches("[^/]+:\\d+")) {
            throw FailedException.usage(
                    "Invalid address '%s' in %s.".formatted(text, flag),
                    "Expected HOST:PORT.",
                    "Example: 127.0.0.1:8053");
        }
        return MasterAddress.parse(text, flag);
    }
}

package io.moorage.server.setup;

import io.moorage.cli.client.FailedException;
import io.moorage.master.stores.StoreLocations;
import io.moorage.server.setup.host.HostLayout;
import io.moorage.server.setup.host.HostService;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The flags of {@code moor setup}. */
final class SetupOptions {
    @Parameters(
            paramLabel = "SERVICE",
            description =
                    "any of ${COMPLETION-CANDIDATES} (default: those of --join, else those that this host has, else all)")
    List<HostService> services = List.of();

    @Option(
            names = "--join",
            paramLabel = "TOKEN",
            description =
                    "join the cluster that printed this token; may be repeated, and a master's token covers all services")
    List<String> tokens = List.of();

    @Option(
            names = "--invite",
            paramLabel = "SERVICE",
            split = ",",
            description = "print a line with which other hosts join within an hour; a master's line works for one host")
    List<HostService> invited = List.of();

    @Option(
            names = "--store",
            paramLabel = "DIR|s3://BUCKET/PREFIX",
            description = "keep backups, logs and uploads here (default: a directory on this host)")
    Optional<String> store = Optional.empty();

    @Option(
            names = "--ip",
            paramLabel = "IP",
            description =
                    "this host's IPv4 address (default: the one that reaches the masters, or that of the default route)")
    Optional<String> ip = Optional.empty();

    @Option(names = "--alert-webhook", paramLabel = "URL", description = "send the cluster's problems here")
    private Optional<String> alertWebhook = Optional.empty();

    @Option(
            names = "--acme-directory",
            paramLabel = "URL",
            description = "order certificates for routes from this ACME service, and accept its terms")
    private Optional<String> acmeDirectory = Optional.empty();

    @Option(names = "--acme-email", paramLabel = "ADDRESS", description = "your address for that service")
    private Optional<String> acmeEmail = Optional.empty();

    @Option(
            names = "--no-firewall",
            description = "let teams connect to each other's services; agents then need no nftables")
    boolean noFirewall;

    @Option(
            names = "--mesh",
            description = "encrypt the tasks' traffic, and connect sites behind NAT; agents need wireguard-tools")
    boolean mesh;

    @Option(
            names = "--set",
            paramLabel = "SERVICE.FLAG=VALUE",
            description =
                    "a flag of a service, such as agent.attributes=rack:r1; may be repeated, and an empty value restores the default")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--dry-run", description = "show every file, and change nothing")
    boolean dryRun;

    @Option(
            names = "--root",
            paramLabel = "DIR",
            description = "for a trial: put the services' files below DIR, and create no users or units")
    private Path root = Path.of("/");

    HostLayout layout() {
        return new HostLayout(root.toAbsolutePath().normalize());
    }

    /** Returns the flags that the command line sets for a service. */
    Map<String, String> settingsOf(HostService service) {
        var own = new LinkedHashMap<String, String>();
        if (service == HostService.master) {
            store.map(StoreLocations::normalized).ifPresent(location -> {
                own.put("archive", location);
                own.put("backups", location);
            });
            alertWebhook.ifPresent(url -> own.put("alert-webhook", url));
            acmeDirectory.ifPresent(url -> own.put("acme-directory", url));
            acmeEmail.ifPresent(address -> own.put("acme-email", address));
        }
        settings.forEach((key, value) -> {
            if (key.startsWith(service + ".")) {
                own.put(key.substring(key.indexOf('.') + 1), value);
            }
        });
        return own;
    }

    /** Rejects malformed flags, and those that would have no effect on these services. */
    void check(Set<HostService> chosen) {
        for (var key : settings.keySet()) {
            require(
                    key.matches("(master|agent|ingress)\\.\\w[\\w./-]*"),
                    "'%s' in --set must be a flag's name after 'master.', 'agent.' or 'ingress.'.".formatted(key));
        }
        require(
                !mesh || !chosen.contains(HostService.ingress) || chosen.contains(HostService.agent),
                "An ingress reaches the mesh through an agent on its host. Set up 'agent ingress' together.");
        require(store.filter(String::isBlank).isEmpty(), "--store is empty.");
        require(
                ip.stream()
                        .allMatch(text -> text.matches("(?!0)((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}")),
                "--ip must be one IPv4 address of this host, such as 10.0.0.1.");
        for (var service : HostService.values()) {
            require(
                    chosen.contains(service) || settingsOf(service).isEmpty(),
                    "The settings %s are for the %s, which this command does not set up."
                            .formatted(settingsOf(service).keySet(), service));
        }
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor setup'.", problem, "Run 'moor help setup' for usage.");
        }
    }
}

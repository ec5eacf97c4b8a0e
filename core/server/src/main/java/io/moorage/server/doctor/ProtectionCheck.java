package io.moorage.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.AgentRuntimes;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.AlertApi;
import io.moorage.protocol.api.BackupApi;
import io.moorage.protocol.api.RulesApi;
import io.moorage.protocol.api.StoreApi;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Names the protections of {@code moor setup} that a cluster lacks, each with the command that adds it. */
final class ProtectionCheck {
    private final MasterClient master;
    private final List<JsonNode> agents;
    private final BiConsumer<String, String> warn;
    private final Optional<StoreApi.StoreStatus> store;

    /** @param warn receives the subject and the message */
    ProtectionCheck(
            MasterClient master,
            List<JsonNode> agents,
            Optional<StoreApi.StoreStatus> store,
            BiConsumer<String, String> warn) {
        this.store = store;
        this.master = master;
        this.agents = agents.stream()
                .filter(agent -> agent.path("connected").asBoolean(true))
                .toList();
        this.warn = warn;
    }

    /** Reports nothing that the caller may not read. */
    void run(Optional<RulesApi.Rules> rules) {
        masters(master.get(BackupApi.LIST_BACKUPS.url()).json());
        agents();
        if (master.address().secure()
                && rules.filter(known -> !FirewallCheck.setting(known).isObject())
                        .isPresent()) {
            warn.accept(
                    "teams",
                    "every task can connect to every service. To close them, put {\"protect_services\": {}} into a file, "
                            + "run 'moor rules apply --launch-policy FILE', and restart the proxies.");
        }
    }

    private void masters(JsonNode backups) {
        if (!master.address().secure()) {
            warn.accept("tls", "off. Run 'moor cluster init', and restart the masters with --cluster-secret FILE.");
        }
        if (backups.path("local").asBoolean() && !isCopied(backups.path("store").asText())) {
            warn.accept(
                    "backups",
                    "the store is not on a known network file system, and no second host has a copy. On a master's own disk, nothing survives the loss of that host. Run 'moor settings set archive=s3://BUCKET/PREFIX', and unset 'backups'.");
        }
        var alerts = master.get(AlertApi.GET_ALERTS.url()).json();
        if (isOff(alerts)) {
            warn.accept(
                    "alerts", "nobody is told of the cluster's problems. Run 'moor settings set alert-webhook=URL'.");
        } else if (alerts.has("error")) {
            warn.accept(
                    "alerts",
                    "not delivered: %s Check the receiver with 'moor alerts test'."
                            .formatted(alerts.path("error").asText()));
        }
        if (isOff(master.get("/moorage/v1/acme").json())) {
            warn.accept("https", "routes get no automatic certificates. Run 'moor settings set acme-directory=URL'.");
        }
    }

    /** Returns whether the backups are in the main store, and a second host has a copy of that. */
    private boolean isCopied(String backups) {
        return store.filter(
                        status -> status.copy().isPresent() && status.location().equals(Optional.of(backups)))
                .isPresent();
    }

    private void agents() {
        if (!master.address().isLocal()) {
            onAgents(
                    "address",
                    agent -> agent.path("ip").asText().startsWith("127."),
                    "is loopback, which other hosts cannot reach,",
                    "--ip ADDRESS",
                    "that flag, after a drain");
        }
    }

    private static boolean isOff(JsonNode status) {
        return !status.path("enabled").asBoolean(true);
    }

    private void onAgents(String subject, Predicate<JsonNode> lacks, String problem, String arguments, String flag) {
        var hosts = agents.stream()
                .filter(lacks)
                .map(agent -> agent.path("hostname").asText())
                .toList();
        if (!hosts.isEmpty()) {
            warn.accept(
                    subject,
                    "%s on %s. There, %s"
                            .formatted(problem, AgentRuntimes.hosts(hosts), advice("agent " + arguments, flag)));
        }
    }

    private static String advice(String arguments, String flag) {
        return "run 'moor setup %s'; if you start it by hand, add %s.".formatted(arguments.strip(), flag);
    }
}

package io.moorage.server.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.backup.BackupIndex;
import io.moorage.master.backup.EncryptedBackup;
import io.moorage.master.restore.DataRestore;
import io.moorage.master.restore.FileRestore;
import io.moorage.protocol.api.BackupApi;
import io.moorage.server.options.PluginSettingsOption;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = "Restore a master from a backup, then review and confirm the result.",
        footer = {
            "",
            "1. moor restore --from STORE --recovery-key FILE, or moor restore FILE --data DIR",
            "2. moor master --data DIR ...     start one master at an address that the agents know",
            "3. moor restore --status          see what is newer than the backup",
            "4. moor restore --confirm CODE    resume scheduling"
        })
public final class RestoreVerb extends AskingVerb {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "a file written by 'moor backup'")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "the master's data directory; must be empty or missing (default with --from, as root: /var/lib/moorage/master)")
    private Optional<Path> data = Optional.empty();

    @Option(names = "--status", description = "show what is newer than the backup, and what a confirmation would kill")
    private boolean status;

    @Option(
            names = "--allow-edits",
            description = "accept changes to workloads; they affect tasks only after the confirmation")
    private boolean allowEdits;

    @Option(names = "--confirm", paramLabel = "CODE", description = "end the hold, with the code that --status prints")
    private Optional<String> code = Optional.empty();

    @Mixin
    private StoreRestoreOptions store = new StoreRestoreOptions();

    @Mixin
    private PluginSettingsOption settings = new PluginSettingsOption();

    public RestoreVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (Collections.frequency(List.of(store.isUsed(), file.isPresent(), status, allowEdits, code.isPresent()), true)
                        != 1
                || (store.recoveryKey.isPresent() && !store.isUsed() && file.isEmpty())
                || (!store.isUsed() && file.isPresent() != data.isPresent())) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor restore'.",
                    "Specify one of --from STORE, FILE --data DIR, --status, --allow-edits and --confirm CODE.",
                    "Run 'moor restore --help' for usage.");
        }
        if (store.isUsed()) {
            new RestoreFromStore(this, store, settings.byPlugin()).run(data);
            return ExitCode.OK;
        }
        if (file.isPresent()) {
            restore(file.get(), data.orElseThrow());
            return ExitCode.OK;
        }
        if (allowEdits) {
            send(ApiRequest.of(BackupApi.ALLOW_RESTORE_EDITS), "Cannot allow edits.");
        }
        code.ifPresent(given ->
                send(ApiRequest.of(BackupApi.CONFIRM_RESTORE).query("code", given), "Cannot confirm the restore."));
        print(send(ApiRequest.of(BackupApi.GET_RESTORE_REPORT), "Cannot get the restore report."));
        return ExitCode.OK;
    }

    public static boolean isHeld(MasterClient master) {
        return master.get(BackupApi.GET_RESTORE_STATUS.url())
                .json()
                .path("held")
                .asBoolean();
    }

    private JsonNode send(ApiRequest<?, ?> request, String failure) {
        return master().send(request)
                .orFail(
                        failure,
                        "As an administrator, run 'moor restore --status' to see the report and its current code.")
                .json();
    }

    private void restore(Path backup, Path directory) throws InterruptedException {
        try {

            var keyId = EncryptedBackup.keyId(backup);
            var restored = keyId.isPresent()
                    ? FileRestore.restore(backup, recoveryKey(keyId.get()), directory.toAbsolutePath(), now())
                    : DataRestore.restore(backup, directory.toAbsolutePath(), now());
            answer(Json.object()
                    .put("data", directory.toString())
                    .put("clusterId", restored.clusterId().value())
                    .put("backupTakenAt", restored.backup().takenAt().toString()));
            restored.backup()
                    .missingPlugins()
                    .forEach(id -> warn("The backup lacks the zip of plugin '%s'. Install it again.".formatted(id)));
            say("Restored the backup of %s into '%s' as cluster '%s'."
                    .formatted(
                            restored.backup().takenAt(),
                            directory,
                            restored.clusterId().value()));
            say("1. Make sure that no old master is running.");
            var secret = directory.resolve(BackupIndex.CLUSTER_SECRET);
            if (keyId.isEmpty()) {
                say(
                        "2. The backup has no keys. Use the old --cluster-secret, if any, and copy the old 'secret' and 'secret-keys', if any, to '%s'."
                                .formatted(directory));
            } else {
                say("2. Use the old flags%s."
                        .formatted(Files.exists(secret) ? ", with --cluster-secret " + secret : ""));
            }
            say("3. Start one master on this directory, without --masters, at an address that the agents know.");
            say(
                    "   Without the old store, the backup's tokens do not work. Run 'moor token create NAME --admin --save' there.");
            say("4. Run 'moor restore --status'. Nothing is killed, launched or deleted until you confirm.");
        } catch (IOException e) {
            throw BackupVerb.failed("Cannot restore '%s'.".formatted(backup), e);
        }
    }

    private RecoveryKey recoveryKey(String id) throws IOException {
        if (store.recoveryKey.isPresent()) {
            return RestoreFromStore.readKey(store.recoveryKey.get());
        }
        return new LocalRecoveryKeys(invocation())
                .find(id)
                .orElseThrow(
                        () -> new IOException(
                                "It is encrypted, and this host lacks its key. Add --recovery-key FILE; 'moor cluster recovery-key' prints the key of a secret."));
    }

    private void print(JsonNode report) {
        answer(report);
        if (!report.path("held").asBoolean()) {
            say(
                    report.has("restoredAt")
                            ? "The restore is confirmed; scheduling has resumed."
                            : "This cluster was not restored from a backup.");
            return;
        }
        say("On hold: %s. %s connected."
                .formatted(
                        report.has("backupTakenAt")
                                ? "restored from the backup of "
                                        + report.path("backupTakenAt").asText()
                                : "the registry has lost its latest changes",
                        Words.count(report.path("connectedAgents").asInt(), "agent")));
        if (report.path("differences").findValuesAsText("description").contains(RestoreHold.AGENT_AHEAD)) {
            say("Agents have seen the lost changes. They keep their tasks, but join only a restored cluster:");
            say("1. Run 'moor backup FILE', unless you have a newer backup, and stop every master.");
            say("2. Run 'moor restore FILE --data NEW_DIRECTORY', and follow its steps.");
            say("To give those agents up instead, stop them before you confirm.");
        }
        section("Changes on agents, which are kept", report.path("differences"), "agentId", "hostname", "description");
        section("Tasks newer than the backup", report.path("newerTasks"), "taskId", "hostname");
        section("Tasks that confirming will KILL", report.path("pendingKills"), "taskId", "hostname");
        section("Work that will REPEAT", report.path("repeatedWork"), "kind", "id", "description");
        volumes("Volumes that return to their workload", report.path("reattachedVolumes"));
        volumes("Volumes that lose their owner, and are not deleted", report.path("unownedVolumes"));
        volumes("Volumes that no longer exist", report.path("destroyedVolumes"));
        volumes("Named volumes", report.path("namedVolumes"));
        report.path("unavailable")
                .forEach(name -> warn(
                        "'%s' did not respond, so the report may lack its work and volumes.".formatted(name.asText())));
        section("Missing agents, whose tasks may be replaced", report.path("missingAgents"), "agentId", "hostname");
        section(
                "Missing frameworks, to be torn down unless they subscribe",
                report.path("missingFrameworks"),
                "frameworkId",
                "name");
        say("");
        say("Workloads are as in the backup, including those deleted since.");
        if (report.has("suspendedTokens")) {
            say(
                    "Later revocations are unknown, so tokens are suspended, and confirming will REVOKE those of tasks and of: "
                            + report.path("suspendedTokens"));
            say(
                    "To keep them, restart the master with its old store. Otherwise, create new tokens, and after confirming run the workloads with 'token' again, with a changed variable.");
        }
        say(
                report.path("editsAllowed").asBoolean()
                        ? "Workloads can be edited now."
                        : "To edit workloads first: moor restore --allow-edits" + sameMaster());
        say("To resume scheduling: moor restore --confirm "
                + report.path("code").asText() + sameMaster());
    }

    private void volumes(String title, JsonNode rows) {
        section(title, rows, "volumeId", "hostname", "role", "description");
    }

    private void section(String title, JsonNode rows, String... fields) {
        say("");
        say(title + ": " + (rows.isEmpty() ? "none" : rows.size()));
        for (var row : rows) {
            say(Stream.of(fields).map(field -> "  " + row.path(field).asText()).collect(Collectors.joining()));
        }
    }
}

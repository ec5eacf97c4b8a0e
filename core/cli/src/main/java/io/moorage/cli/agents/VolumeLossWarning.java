package io.moorage.cli.agents;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.TerminalText;
import io.moorage.cli.text.Words;
import io.moorage.protocol.api.VolumeApi;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Lists the volumes that marking an agent gone loses. In a terminal, it then asks for a confirmation. */
final class VolumeLossWarning {
    private static final int LISTED_MAX = 50;

    @Option(names = "--yes", description = "do not ask before volumes are lost; only a terminal is asked")
    private boolean yes;

    /** Takes a line for each named volume that is given up. */
    void confirm(Verb verb, MasterClient master, String id, String name, List<String> named) {
        if (!named.isEmpty()) {
            verb.warn("Agent '%s' has %s:\n  %s"
                    .formatted(name, Words.count(named.size(), "named volume"), String.join("\n  ", named)));
        }
        if (warnOfPersistent(verb, master, id, name) || !named.isEmpty()) {
            ask(name);
        }
    }

    private static boolean warnOfPersistent(Verb verb, MasterClient master, String id, String name) {
        var page = master.get(
                VolumeApi.PAGE_VOLUMES.url() + "?limit=%d&agentId=%s".formatted(LISTED_MAX, MasterClient.query(id)));
        int total = page.ok() ? page.json().path("total").asInt() : 0;
        // Releases before 0.3 have no such list.
        if (page.notFound() || (page.ok() && total == 0)) {
            return false;
        }
        var text = new StringBuilder(
                page.ok()
                        ? "Marking agent '%s' gone loses the data of %s:"
                                .formatted(name, Words.count(total, "persistent volume"))
                        : "Cannot list the persistent volumes of agent '%s'. Marking it gone loses their data."
                                .formatted(name));
        if (page.ok()) {
            page.json().path("items").forEach(volume -> text.append("\n  ").append(describe(volume)));
            text.append(total > LISTED_MAX ? "\n  and more; see 'moor volume list'" : "");
        }
        verb.warn(text + "\nA service starts elsewhere with an empty volume, unless it has 'onVolumeLoss: hold'.");
        return true;
    }

    private void ask(String name) {
        if (!yes && TerminalText.readsKeyboard() && TerminalText.showsOutput() && !agrees(name)) {
            throw FailedException.refused(
                    "Agent '%s' was not marked gone.".formatted(name),
                    "The loss of its volumes was not confirmed.",
                    "Answer 'y', or add --yes.");
        }
    }

    private static String describe(JsonNode volume) {
        var workload = volume.path("workload").asText();
        return "%s (%s, role '%s', %s)"
                .formatted(
                        volume.path("id").asText(),
                        workload.isEmpty() ? "no workload" : workload,
                        volume.path("role").asText(),
                        Words.mebibytes(volume.path("sizeMib").asDouble()));
    }

    @SuppressWarnings("SystemConsoleNull") // On Java 21, it is null without a terminal.
    private static boolean agrees(String name) {
        return Optional.ofNullable(System.console())
                .map(console -> console.readLine("Mark agent '%s' gone? [y/N] ", name))
                .filter(line -> line.strip().matches("(?i)y|yes"))
                .isPresent();
    }
}

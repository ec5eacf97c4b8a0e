package io.moorage.cli.workload.convert;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Failures;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.compose.ComposeRun;
import io.moorage.cli.workload.definition.VariableOptions;
import io.moorage.cli.workload.definition.YamlWriter;
import io.moorage.cli.workload.importers.FileTemplate;
import io.moorage.cli.workload.importers.ServiceGroup;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.SingleTask;
import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "convert",
        description =
                "Print a file or a running workload in the format 'moorage: 1', with its behavior unchanged. The master converts it, and nothing is applied.",
        footer = {
            "",
            "The exit code is 1 if a setting cannot be expressed, or is ignored in the older syntax. Each is named, and the output lacks it.",
            "Directories and variables are kept where possible; comments are not. Save the output beside the original, because 'workdir' is relative.",
            "A Compose file is printed as 'moor run' translates it for a new project, with the values of its variables.",
            "Example: moor convert web.json > web.yaml && moor run web.yaml --dry-run"
        })
public final class ConvertVerb extends AskingVerb {
    @Parameters(
            paramLabel = "FILE|ID",
            description = "a JSON or YAML file, - for standard input, the ID of a workload or group, or KIND:ID")
    private String target = "";

    @Mixin
    private VariableOptions variables = new VariableOptions();

    public ConvertVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        var lost = new LinkedHashSet<String>();
        var definitions = isFile() ? convertFile(lost::add) : convertRunning(lost::add);
        answer(
                definitions.size() == 1
                        ? definitions.getFirst()
                        : Json.object().arrayNode().addAll(definitions));
        say((Object) definitions.stream().map(YamlWriter::of).collect(Collectors.joining("---\n")));
        if (lost.isEmpty()) {
            return ExitCode.OK;
        }
        // Standard output has only the definitions, also as JSON.
        return Failures.print(
                FailedException.refused(
                        "Cannot convert all of '%s'.".formatted(target),
                        String.join("\n", lost),
                        "The output lacks these settings. Do without them, or keep the older syntax."),
                false,
                invocation());
    }

    private boolean isFile() {
        var file = new File(target);
        return target.matches("(?is)-|.*\\.(ya?ml|json)") || (file.exists() && !file.isDirectory());
    }

    private List<JsonNode> convertFile(Consumer<String> lost) {
        var values = variables.values().orElse(Map.of());
        return UserFile.read(
                target,
                text -> ComposeRun.convert(this, target, text, values)
                        .orElseGet(
                                () -> new FileConversion(master(), new FileTemplate(target, text, values), this::warn)
                                        .run(lost)));
    }

    private List<JsonNode> convertRunning(Consumer<String> lost) {
        var master = master();
        var resolver = new WorkloadResolver(master);
        var group = ServiceGroup.find(master, target);
        var references = group.map(found ->
                        found.memberIds().stream().map("service:"::concat).toList())
                .filter(ids -> !ids.isEmpty())
                .orElseGet(() -> List.of(reference(resolver)));
        return references.stream()
                .map(reference -> {
                    var parts = reference.split(":", 2);
                    var answer = KindClient.named(master, parts[0])
                            .view(parts[1], "definition")
                            .orFail("Cannot convert '%s'.".formatted(reference), "List the workloads with 'moor ps'.");
                    if (!answer.json().has("converted")) {
                        throw FailedException.refused(
                                "Cannot convert '%s'.".formatted(reference),
                                "The kind's plugin does not support the format 'moorage: 1'.",
                                "See the plugin's documentation.");
                    }
                    var converted = Converted.of(answer.json(), reference);
                    converted.lost().forEach(lost);
                    return FileTemplate.escape(converted.definition());
                })
                .toList();
    }

    private String reference(WorkloadResolver resolver) {
        var found = resolver.find(target);
        if (found instanceof SingleTask) {
            throw found.unsupported("convert");
        }
        return found.kind().replaceFirst("^pod$", "service") + ":" + found.id();
    }
}

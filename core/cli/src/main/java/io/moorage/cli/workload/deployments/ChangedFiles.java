package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FetchUri;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.kind.FieldDiff;
import io.moorage.protocol.api.BundleApi;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files behind a changed bundle URI, which is how a definition stores an uploaded directory. */
record ChangedFiles(String directory, List<BundleApi.ChangedFile> files, int total) {
    private static final int SUMMARY_MAX = 3;

    /** Returns empty for another field, and if the master cannot compare the bundles or the caller may not. */
    static Optional<ChangedFiles> of(MasterClient master, FieldDiff.Entry entry, JsonNode definition) {
        var from = bundle(entry.before());
        var to = bundle(entry.after());
        if (from.isEmpty() || to.isEmpty()) {
            return Optional.empty();
        }
        var request = ApiRequest.of(BundleApi.COMPARE_BUNDLES)
                .query("from", from.get())
                .query("to", to.get())
                .takingMinutes();
        return Optional.of(master.send(request))
                .filter(Answer::ok)
                .map(request::read)
                .filter(changes -> changes.total() > 0)
                .map(changes ->
                        new ChangedFiles(directory(entry.path(), definition), changes.files(), changes.total()));
    }

    private static Optional<String> bundle(Optional<JsonNode> value) {
        return value.map(JsonNode::asText)
                .filter(text -> !text.isBlank())
                .flatMap(text -> FetchUri.of(text).bundle());
    }

    /** A bundle without a destination is the {@code workdir} of the app, or of the container that the field is in. */
    private static String directory(String field, JsonNode definition) {
        if (field.endsWith("workdir")) {
            return field;
        }
        var pointer = "/" + field.replace("]", "").replaceAll("[.\\[]", "/");
        var uri = definition.at(pointer.replaceFirst("/uri$", ""));
        var name = uri.path("destPath").asText(uri.path("outputFile").asText("workdir"));
        return field.startsWith("containers[") ? field.substring(0, field.indexOf('.') + 1) + name : name;
    }

    void addTo(ObjectNode change) {
        var listed = change.put("filesTotal", total).putArray("files");
        files.forEach(file -> listed.addObject().put("path", file.path()).put("change", file.change()));
    }

    String summary() {
        return files.stream()
                .limit(SUMMARY_MAX)
                .map(ChangedFiles::name)
                .collect(Collectors.joining(", ", directory + " (", more(SUMMARY_MAX, " ") + ")"));
    }

    String lines() {
        return files.stream()
                .map(file -> "\n      %s %s".formatted(sign(file), name(file)))
                .collect(Collectors.joining("", "  ~ " + directory + ":", more(files.size(), "\n      ")));
    }

    private String more(int shown, String separator) {
        return total > shown ? "%sand %d more".formatted(separator, total - shown) : "";
    }

    private static String sign(BundleApi.ChangedFile file) {
        return switch (file.change()) {
            case "added" -> "+";
            case "removed" -> "-";
            default -> "~";
        };
    }

    private static String name(BundleApi.ChangedFile file) {
        return file.path().replace("\n", "\\n");
    }
}

package io.moorage.master.bundles;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.protocol.api.BundleApi;
import io.moorage.workload.diff.DiffText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The files behind a changed bundle URI, which is how a definition stores an uploaded directory. */
record ChangedFiles(String directory, List<BundleApi.ChangedFile> files, int total) {
    private static final int SUMMARY_MAX = 3;

    static ChangedFiles of(String path, JsonNode definition, BundleApi.BundleChanges changes) {
        return new ChangedFiles(directory(path, definition), changes.files(), changes.total());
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

    String summary() {
        var more = total > SUMMARY_MAX ? " and %d more".formatted(total - SUMMARY_MAX) : "";
        return files.stream()
                .limit(SUMMARY_MAX)
                .map(ChangedFiles::name)
                .collect(Collectors.joining(", ", directory + " (", more + ")"));
    }

    List<String> lines() {
        var lines = new ArrayList<>(List.of("~ " + directory + ":"));
        files.forEach(file -> lines.add(DiffText.INDENT + sign(file) + " " + name(file)));
        if (total > files.size()) {
            lines.add(DiffText.INDENT + "and %d more".formatted(total - files.size()));
        }
        return lines;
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

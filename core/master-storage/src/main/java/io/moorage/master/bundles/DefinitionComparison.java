package io.moorage.master.bundles;

import io.moorage.api.Role;
import io.moorage.master.server.HttpException;
import io.moorage.protocol.api.WorkloadApi.Comparison;
import io.moorage.protocol.api.WorkloadApi.Differences;
import io.moorage.protocol.api.WorkloadApi.FieldChange;
import io.moorage.workload.diff.DiffText;
import io.moorage.workload.diff.FieldDiff;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The differences between two definitions that a caller has sent, with the changed files of their uploaded directories. */
record DefinitionComparison(Comparison request, FieldDiff diff) {
    static final int DIRECTORIES_MAX = 8;

    static DefinitionComparison of(Comparison request) {
        var diff = request.partial().orElse(false)
                ? FieldDiff.ofUpdate(request.before(), request.after())
                : FieldDiff.ofComplete(request.before(), request.after());
        return new DefinitionComparison(
                request, diff.withHidden(request.changed().orElse(List.of())));
    }

    List<FieldDiff.Entry> uploads() {
        return diff.entries().stream()
                .filter(FieldDiff.Entry::replacesUpload)
                .limit(DIRECTORIES_MAX)
                .toList();
    }

    /** Reads the store, and returns the changed files by the path of their entry. */
    Map<String, ChangedFiles> files(BundleCatalog catalog, Predicate<Role> allowed) throws IOException {
        var found = new LinkedHashMap<String, ChangedFiles>();
        for (var entry : uploads()) {
            files(entry, catalog, allowed).ifPresent(files -> found.put(entry.path(), files));
        }
        return found;
    }

    /** Returns empty if the bundles cannot be compared, or not by this caller. The change of their IDs is shown then. */
    private Optional<ChangedFiles> files(FieldDiff.Entry entry, BundleCatalog catalog, Predicate<Role> allowed)
            throws IOException {
        try {
            return Optional.of(catalog.compare(
                            entry.bundleBefore().orElseThrow(),
                            entry.bundleAfter().orElseThrow(),
                            allowed))
                    .filter(changes -> changes.total() > 0)
                    .map(changes -> ChangedFiles.of(entry.path(), request.after(), changes));
        } catch (HttpException rejected) {
            return Optional.empty();
        }
    }

    Differences describe(Map<String, ChangedFiles> files) {
        var changes = diff.entries().stream()
                .map(entry -> {
                    var own = Optional.ofNullable(files.get(entry.path()));
                    return new FieldChange(
                            entry.path(),
                            entry.before(),
                            entry.after(),
                            own.map(ChangedFiles::total),
                            own.map(ChangedFiles::files));
                })
                .toList();
        var summary = FieldDiff.summary(
                request.changed().orElseGet(diff::fields),
                field -> diff.entries().stream()
                        .filter(entry -> entry.field().equals(field))
                        .flatMap(entry -> Optional.ofNullable(files.get(entry.path())).stream())
                        .map(ChangedFiles::summary)
                        .reduce((one, other) -> one + ", " + other)
                        .orElse(field));
        var lines = DiffText.of(
                diff, entry -> Optional.ofNullable(files.get(entry.path())).map(ChangedFiles::lines));
        return new Differences(summary, lines, changes, diff.omitted());
    }
}

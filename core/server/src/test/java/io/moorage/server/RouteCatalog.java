package io.moorage.server;

import io.moorage.master.Master;
import io.moorage.master.MasterConfig;
import io.moorage.master.server.HttpConfig;
import io.moorage.protocol.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives requests, as {@code METHOD PATH}, from the routes that the code has, so that a new route is tested too. */
final class RouteCatalog {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE");
    private static final Pattern COMPARISON = Pattern.compile("\\bcase \".*?->|(?:equals|endsWith)\\([^)]*");
    private static final Pattern SEGMENT = Pattern.compile("\"((?:::)?[a-z][a-zA-Z0-9-]*)\"");

    private RouteCatalog() {}

    /** Returns the routes of a master's router, with their parameters, except those between masters. */
    static List<String> ofMaster(Path data) throws IOException {
        try (var master = Master.start(MasterConfig.in(data)
                .listeningOn(HttpConfig.on("127.0.0.1", 0))
                .withPlugins(new MasterConfig.Plugins(List.of(), Map.of(), Map.of())))) {
            return master.operations().stream()
                    .flatMap(operation -> (operation.method().equals(Operation.ANY_METHOD)
                                    ? METHODS
                                    : List.of(operation.method()))
                            .stream().map(method -> method + " " + operation.path()))
                    .filter(route -> !route.contains("/moorage/v1/peer/"))
                    .toList();
        }
    }

    /**
     * Returns the requests that a framework may serve for one workload. Frameworks have no route table, so this combines the words with which their sources compare path segments.
     */
    static List<String> ofFramework(String module, String prefix, String id) throws IOException {
        var roots = new TreeSet<>(Set.of(prefix));
        var words = new TreeSet<String>();
        try (var files = Files.walk(Path.of("../../frameworks", module, "src/main/java"))) {
            for (var file : files.filter(path -> path.toString().matches(".*(Api|Routes?|Scheduler)\\.java"))
                    .toList()) {
                var found = COMPARISON
                        .matcher(Files.readString(file))
                        .results()
                        .flatMap(comparison ->
                                SEGMENT.matcher(comparison.group()).results())
                        .map(word -> (word.group(1).startsWith("::") ? "" : "/") + word.group(1))
                        .toList();
                words.addAll(found);
                if (file.endsWith("Api.java")) {
                    found.forEach(word -> roots.add(prefix + word));
                }
            }
        }
        words.add("");
        return roots.stream()
                .flatMap(root -> words.stream()
                        .flatMap(word -> Stream.of(root + word, root + word + "/" + id, root + "/" + id + word)))
                .distinct()
                .flatMap(RouteCatalog::everyMethod)
                .toList();
    }

    static Stream<String> everyMethod(String path) {
        return METHODS.stream().map(method -> method + " " + path);
    }
}

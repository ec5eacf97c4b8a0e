package io.moorage.agent.runtime.fetch;

import io.moorage.api.TaskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the files behind a task's declared outputs. It reads symbolic links itself, so that neither the agent nor tar
 * follows one out of the sandbox.
 *
 * @param sandbox a real path
 * @param alias the sandbox's path as the task knows it
 */
record OutputPaths(Path sandbox, Path alias) {
    private static final int LINKS_MAX = 40;

    /** Returns the output's path without links, relative to the sandbox, or empty if it is not in the sandbox. */
    Optional<String> resolve(String output) throws IOException {
        var names = new ArrayDeque<Path>();
        Path.of(output).forEach(names::add);
        var current = sandbox;
        int links = 0;
        while (!names.isEmpty()) {
            var next = current.resolve(names.removeFirst()).normalize();
            if (!next.startsWith(sandbox) || !Files.exists(next, LinkOption.NOFOLLOW_LINKS)) {
                return Optional.empty();
            }
            if (!Files.isSymbolicLink(next)) {
                current = next;
                continue;
            }
            var target = Files.readSymbolicLink(next);
            int skipped = 0;
            if (target.isAbsolute()) {
                var root = target.startsWith(sandbox) ? sandbox : alias;
                if (!target.startsWith(root)) {
                    return Optional.empty();
                }
                skipped = root.getNameCount();
                current = sandbox;
            }
            if (++links > LINKS_MAX) {
                return Optional.empty();
            }
            for (int i = target.getNameCount() - 1; i >= skipped; i--) {
                // A link's text can end with a slash, with which the kernel would follow a further link.
                names.addFirst(Path.of(target.getName(i).toString()));
            }
        }
        // Tar would expand a backslash in the target's name, for example to "..".
        return Optional.of(sandbox.relativize(current).toString()).filter(TaskFiles::isValidPath);
    }

    /** Returns the command that archives each resolved path under the name of its output. Renaming needs GNU tar. */
    static List<String> tarCommand(Map<String, String> resolvedByOutput) throws IOException {
        checkNesting(resolvedByOutput);
        var options = new ArrayList<>(List.of("tar", "-cf", "-"));
        var plain = new ArrayList<String>();
        var renamed = new ArrayList<String>();
        resolvedByOutput.forEach((output, path) -> {
            if (output.equals(path)) {
                plain.add("./" + path);
            } else {
                // The number of leading "./" tells apart outputs that share a target.
                var member = "./".repeat(renamed.size() + 2) + path;
                renamed.add(member);
                options.add("--transform=s\1^%s\1./%s\1S"
                        .formatted(member.replaceAll("[.*^$\\[]", "\\\\$0"), output.replace("&", "\\&")));
            }
        });
        options.addAll(plain);
        options.addAll(renamed);
        return options;
    }

    /** An archive cannot have one name both as a link in a directory and as that link's content. */
    private static void checkNesting(Map<String, String> resolvedByOutput) throws IOException {
        for (var outer : resolvedByOutput.entrySet()) {
            for (var inner : resolvedByOutput.entrySet()) {
                var name = inner.getKey();
                if (name.startsWith(outer.getKey() + "/")
                        && !inner.getValue()
                                .equals(outer.getValue()
                                        + name.substring(outer.getKey().length()))) {
                    throw new IOException("'%s' is behind a symbolic link in the output '%s'; declare only one of them"
                            .formatted(name, outer.getKey()));
                }
            }
        }
    }
}

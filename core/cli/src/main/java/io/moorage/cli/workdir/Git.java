package io.moorage.cli.workdir;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The user's installation of git, which knows the tracked files and all settings. It changes no repository. */
public record Git(Map<String, String> environment, Consumer<String> warnings) {
    static final String DIRECTORY = ".git";

    private static final String IGNORED = "!! ";
    private static final String STATUS = "--no-optional-locks -c core.fsmonitor=false status --porcelain -z"
            + " --no-renames --ignored=matching --untracked-files=all --ignore-submodules=all .";

    private static final String BRANCH_STATUS =
            "--no-optional-locks -c core.fsmonitor=false status --porcelain=v2 --branch --no-ahead-behind";
    private static final Pattern HEAD = Pattern.compile("(?m)^# branch\\.oid ([0-9a-f]{7})");

    /** Inside a hook, these name the hook's repository. */
    private static final Set<String> REPOSITORY_VARIABLES =
            Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR");

    /**
     * Returns a test for the paths that git ignores in a directory of the repository at {@code top}, or empty if git
     * fails. It accepts an ignored directory, but not its contents.
     *
     * @param base the start of the tested paths that stands for {@code top}
     */
    Optional<Predicate<String>> ignored(Path top, Path directory, String base) throws IOException {
        var status = run(top, directory, STATUS);
        if (status.isEmpty()) {
            warnings.accept("Cannot run 'git status' in '%s', so tracked files that match an ignore rule are left out."
                    .formatted(directory));
            return Optional.empty();
        }
        var paths = Stream.of(status.get().split("/?\0", -1))
                .filter(line -> line.startsWith(IGNORED))
                .map(line -> composed(base + line.substring(IGNORED.length())))
                .collect(Collectors.toSet());
        return Optional.of(path -> paths.contains(composed(path)));
    }

    /** On macOS, git and the file system can spell an accented letter differently. */
    private static String composed(String path) {
        return Normalizer.normalize(path, Normalizer.Form.NFC);
    }

    /**
     * Returns a name for a directory that is the same in every clone of its repository, such as
     * {@code example.org/team/shop/docker}. It has no credentials. Without a remote, it is the directory's path.
     */
    public String origin(Path directory) throws IOException {
        var real = directory.toRealPath();
        for (var top = real; top != null; top = top.getParent()) {
            if (Files.exists(top.resolve(DIRECTORY))) {
                var inside = top.relativize(real).toString().replace(File.separatorChar, '/');
                return run(top, top, "config --get remote.origin.url")
                        .map(url -> url.strip()
                                .replaceFirst("^(\\w+://)?(.*@)?([^/:]*)(:\\d+/|:/?|/)", "$3/")
                                .replaceFirst("(\\.git)?/*(\\?.*)?$", ""))
                        .map(repository -> inside.isEmpty() ? repository : repository + "/" + inside)
                        .orElse(real.toString());
            }
        }
        return real.toString();
    }

    /** Returns the short commit of a directory's repository, followed by {@code +changes} if the files differ from it. */
    public Optional<String> commit(Path directory) throws IOException {
        var top = top(directory);
        var status = top.isEmpty() ? Optional.<String>empty() : run(top.get(), top.get(), BRANCH_STATUS);
        return status.flatMap(text -> HEAD.matcher(text)
                .results()
                .findFirst()
                .map(head -> head.group(1) + (text.lines().allMatch(line -> line.startsWith("#")) ? "" : "+changes")));
    }

    private static Optional<Path> top(Path directory) throws IOException {
        return Stream.iterate(directory.toRealPath(), Objects::nonNull, Path::getParent)
                .filter(one -> Files.exists(one.resolve(DIRECTORY)))
                .findFirst();
    }

    /** Returns the commit and nearest tag of a directory's repository, as setuptools-scm reads them from {@code .git_archival.txt}. */
    public Optional<String> archival(Path directory) throws IOException {
        var top = top(directory).orElse(directory.toRealPath());
        var tag = run(top, top, "describe --tags --long --match *[0-9]*").map("describe-name: "::concat);
        return run(top, top, "log -1 --no-show-signature --format=node:%x20%H%nnode-date:%x20%cI")
                .map(commit -> commit + tag.orElse(""));
    }

    /** Returns the file of the user's global excludes, which need not exist. */
    Optional<Path> globalExcludes(Path top) throws IOException {
        return run(top, top, "config --path core.excludesFile")
                .map(String::strip)
                .or(() -> variable("XDG_CONFIG_HOME").map(config -> config + "/git/ignore"))
                .or(() -> variable("HOME").or(() -> variable("USERPROFILE")).map(home -> home + "/.config/git/ignore"))
                .map(top::resolve);
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private Optional<String> run(Path top, Path directory, String arguments) throws InterruptedIOException {
        var builder =
                new ProcessBuilder("git").directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(List.of(arguments.split(" ", -1)));
        var variables = builder.environment();
        variables.keySet().retainAll(environment.keySet());
        environment.forEach((name, value) -> {
            if (!value.equals(variables.get(name))) { // Windows has variables that cannot be set, such as "=C:".
                variables.put(name, value);
            }
        });
        variables.keySet().removeAll(REPOSITORY_VARIABLES);
        // Git would skip a damaged repository, and print the paths of one further up.
        variables.put("GIT_CEILING_DIRECTORIES", Objects.toString(top.getParent(), ""));
        try {
            var git = builder.start();
            git.getOutputStream().close();
            try (var output = git.getInputStream()) {
                var text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
                return git.waitFor() == 0 ? Optional.of(text) : Optional.empty();
            }
        } catch (IOException notInstalled) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for git was interrupted");
        }
    }
}

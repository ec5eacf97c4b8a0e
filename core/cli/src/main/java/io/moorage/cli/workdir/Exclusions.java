package io.moorage.cli.workdir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which entries of one directory an upload leaves out: by {@code .moorignore} first, and then by git. Git's
 * ignore files are applied here only where git has no answer: outside a repository, and inside an ignored directory that
 * the user wants anyway. The Python client's {@code _exclusions.py} must decide alike.
 */
final class Exclusions implements EntryFilter {
    /** A name that only a wildcard matches. */
    private static final String ANY_NAME = "\0";

    private final Git git;
    private final List<IgnoreRule> moorRules = new ArrayList<>();
    private final List<IgnoreRule> gitRules = new ArrayList<>();
    private final List<IgnoreFile.Flaw> flaws = new ArrayList<>();
    private Optional<Predicate<String>> ignoredByGit = Optional.empty();

    /** Whether git's answer may stem from a rule for an outer directory that {@code .moorignore} has overruled. */
    private boolean overruled;

    /** The directory as rules see it: relative to the upload's repository, with a final slash. */
    private String base = "";

    private Exclusions(Git git) {
        this.git = git;
    }

    /** The root of an upload also obeys the ignore files above it in its repository, except the rules against itself. */
    static Exclusions of(Path root, List<String> omitted, Git git) throws IOException {
        var top = Stream.iterate(root, Objects::nonNull, Path::getParent)
                .filter(Exclusions::isRepository)
                .findFirst()
                .orElse(root);
        var exclusions = new Exclusions(git);
        var globalFile = git.globalExcludes(top);
        if (globalFile.isPresent()) {
            exclusions.readGitExcludes(globalFile.get());
        }
        exclusions.readRepository(top, root);
        var directory = top;
        for (var name : top.equals(root) ? List.<Path>of() : top.relativize(root)) {
            exclusions.readIgnoreFiles(directory);
            exclusions.dropRulesAgainst(exclusions.base + name);
            exclusions.moveTo(exclusions.base + name);
            directory = directory.resolve(name);
        }
        var builtIn = new ArrayList<>(List.of(Git.DIRECTORY, "/" + OutputCopy.DIRECTORY_PREFIX + "*/"));
        omitted.forEach(path -> builtIn.add("/" + path.replaceAll("[^\\w/]", "\\\\$0")));
        exclusions.moorRules.addAll(IgnoreRule.parse(exclusions.base, String.join("\n", builtIn)));
        exclusions.readIgnoreFiles(root);
        return exclusions;
    }

    @Override
    public boolean excludes(String name, boolean directory) {
        var path = base + name;
        if (matches(path, directory)) {
            return true;
        }
        for (var flaw : flaws) {
            if (IgnoreRule.excludes(List.of(flaw.intended()), path, directory)) {
                throw flaw.uploading(path);
            }
        }
        return false;
    }

    @Override
    public boolean excludesIncidentally(String name, boolean directory) {
        return IgnoreRule.lastMatch(moorRules, base + name, directory).isEmpty();
    }

    @Override
    public boolean requests(String name) {
        return IgnoreRule.lastMatch(moorRules, base + name, false).isPresent();
    }

    private boolean matches(String path, boolean directory) {
        return IgnoreRule.lastMatch(moorRules, path, directory)
                .map(rule -> !rule.negated())
                .or(() -> ignoredByGit.map(test -> test.test(path)).filter(ignored -> !(ignored && overruled)))
                .orElseGet(() -> IgnoreRule.excludes(gitRules, path, directory));
    }

    @Override
    public String fileName() {
        return ".moorignore";
    }

    @Override
    public Exclusions inside(Path directory) throws IOException {
        var path = base + directory.getFileName();
        var inner = new Exclusions(git);
        inner.moorRules.addAll(moorRules);
        inner.gitRules.addAll(gitRules);
        inner.flaws.addAll(flaws);
        inner.ignoredByGit = ignoredByGit;
        inner.overruled = overruled
                || (IgnoreRule.lastMatch(moorRules, path, true).isPresent()
                        && IgnoreRule.excludes(gitRules, path, true));
        inner.moveTo(path);
        inner.readRepository(directory, directory);
        inner.readIgnoreFiles(directory);
        return inner;
    }

    /** The user has named this directory, so the rules that exclude it, or all that it contains, do not count. */
    private void dropRulesAgainst(String path) {
        for (var rules : List.of(moorRules, gitRules)) {
            if (IgnoreRule.excludes(rules, path, true)) {
                rules.removeIf(rule -> IgnoreRule.excludes(List.of(rule), path, true)
                        || IgnoreRule.excludes(List.of(rule), path + "/" + ANY_NAME, true));
            }
        }
    }

    private void moveTo(String path) {
        ignoredByGit = ignoredByGit.filter(ignored -> !ignored.test(path));
        base = path + "/";
    }

    private void readRepository(Path top, Path wanted) throws IOException {
        if (isRepository(top)) {
            readGitExcludes(top.resolve(Git.DIRECTORY + "/info/exclude"));
            ignoredByGit = git.ignored(top, wanted, base);
            overruled = false;
        }
    }

    private void readGitExcludes(Path file) throws IOException {
        var excludes = IgnoreFile.read(file, base);
        gitRules.addAll(excludes.rules());
        flaws.addAll(excludes.flawsForGit());
    }

    private void readIgnoreFiles(Path directory) throws IOException {
        var gitignore = IgnoreFile.read(directory.resolve(".gitignore"), base);
        var moorignore = IgnoreFile.read(directory.resolve(".moorignore"), base);
        if (!gitignore.readableByGit()) {
            ignoredByGit = Optional.empty();
        }
        gitRules.addAll(gitignore.rules());
        moorRules.addAll(moorignore.rules());
        flaws.addAll(gitignore.flaws());
        flaws.addAll(moorignore.flaws());
    }

    private static boolean isRepository(Path directory) {
        return Files.exists(directory.resolve(Git.DIRECTORY));
    }
}

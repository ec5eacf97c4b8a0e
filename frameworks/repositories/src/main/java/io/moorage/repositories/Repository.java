package io.moorage.repositories;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.workload.operator.FieldInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The definition of a repository. */
public record Repository(
        @FieldInfo("The address to clone, with HTTPS or SSH.")
        String url,

        @FieldInfo("The access token for git over HTTPS and for the API of GitHub, GitLab or Gitea.")
        Optional<Secret> token,

        @FieldInfo("The private key for SSH, without a passphrase.")
        Optional<Secret> sshKey,

        @FieldInfo("The server's keys, as 'ssh-keyscan' prints them. By default, those that the agents know.")
        Optional<String> knownHosts,

        @FieldInfo("The certificates of the authorities to trust instead of the agents', as PEM.")
        Optional<Secret> ca,

        @FieldInfo(
                "The server's API, such as https://example.org/git/api/v1. By default, it is found at the host of 'url'.")
        Optional<String> api,

        @FieldInfo("The directory or file with the definitions.")
        String path,

        @FieldInfo("Fetch only these directories, besides 'path' and 'test'. By default, all.")
        List<String> include,

        @FieldInfo("The file with a job or workflow that must succeed before each release.")
        Optional<String> test,

        @FieldInfo("The branches to release, by name.") Map<String, Branch> branches,

        @FieldInfo("Gives each open pull request an environment.")
        Optional<Previews> previews,

        @FieldInfo(value = "How often to look for changes that no webhook has announced.", byDefault = "1m", min = 1)
        Duration poll,

        @FieldInfo("Selects the agents that have git and curl, and reach the server.")
        List<List<String>> constraints) {

    /** The environment whose secrets each preview gets. */
    static final String PREVIEW = "preview";

    /** The environment whose secrets each test gets. */
    static final String TEST = "test";

    /** Names the application without an environment in commit statuses. */
    static final String PRODUCTION = "production";

    private static final int BRANCHES_MAX = 20;
    private static final int DIRECTORIES_MAX = 100;
    private static final Pattern ENVIRONMENT = Pattern.compile("[a-z0-9]([a-z0-9-]{0,28}[a-z0-9])?");
    private static final Pattern RESERVED = Pattern.compile("pr-\\d+|.*-test|test|preview|production");

    /** What git allows in the name of a branch, apart from its rules about dots and slashes. */
    private static final Pattern BRANCH = Pattern.compile("[^\\p{Cntrl} ~^:?*\\[\\\\]{1,200}");

    /** A reference to a secret. */
    public record Secret(
            @FieldInfo("The name of a secret in the repository's role.")
            String secret) {}

    /** Where a branch is released. */
    public record Branch(
            @FieldInfo("The environment. By default, the application itself.")
            Optional<String> env,

            @FieldInfo("The values of ${var.NAME}.") Map<String, String> variables) {}

    /** The environments of pull requests. */
    public record Previews(
            @FieldInfo("The previews' host names, such as *.preview.example.org.")
            Optional<String> routes,

            @FieldInfo(value = "Remove a preview this long after its last commit.", byDefault = "7d", min = 1)
            Duration expire,

            @FieldInfo(value = "How many can exist at once. Further ones wait.", byDefault = "10", min = 1, max = 50)
            int max,

            @FieldInfo("The values of ${var.NAME}. PREVIEW_HOST has the preview's host name.")
            Map<String, String> variables) {}

    public Repository {
        var remote = Remote.parse(url);
        require(!branches.isEmpty() || previews.isPresent(), "it needs 'branches' or 'previews'.");
        require(branches.size() <= BRANCHES_MAX, "it has more than %d branches.".formatted(BRANCHES_MAX));
        require(include.size() <= DIRECTORIES_MAX, "'include' has more than %d entries.".formatted(DIRECTORIES_MAX));
        checkBranches(branches);
        path = relative(path);
        test = test.map(Repository::relative);
        include = include.stream().map(Repository::relative).toList();
        require(
                !isReadWith(path, test.orElse(".none")),
                "'test' is inside 'path', so it would also be released. Move it, or choose another directory.");
        require(
                api.stream().allMatch(Remote::isWebAddress),
                "'api' must be an address such as https://git.example.org/api/v1.");
        require(
                previews.isEmpty()
                        || (token.isPresent() && !remote.candidates(api).isEmpty()),
                "previews need the API of GitHub, GitLab or Gitea. Set 'token', and an HTTPS or SSH 'url'.");
        require(
                previews.flatMap(Previews::routes).stream()
                        .allMatch(hosts ->
                                hosts.startsWith("*.") && RoutedWorkload.Route.isValidHost(hosts.substring(2))),
                "'previews.routes' must be a lower-case wildcard, such as \"*.preview.example.org\".");
    }

    Remote remote() {
        return Remote.parse(url);
    }

    /** Returns the directories to fetch, or none for all. */
    List<String> sparseDirectories() {
        var all = Stream.of(include.stream(), Stream.of(path), test.stream())
                .flatMap(paths -> paths)
                .toList();
        return include.isEmpty() || include.contains(".")
                ? List.of()
                : all.stream().filter(one -> !one.equals(".")).distinct().toList();
    }

    private static void checkBranches(Map<String, Branch> branches) {
        branches.forEach((name, branch) -> {
            require(
                    BRANCH.matcher(name).matches() && !name.startsWith("#"),
                    "'%.200s' is not the name of a branch. Patterns are not supported.".formatted(name));
            branch.env()
                    .ifPresent(env -> require(
                            ENVIRONMENT.matcher(env).matches()
                                    && !RESERVED.matcher(env).matches(),
                            "'%.40s' cannot be an 'env'. Use up to 30 lower-case letters, digits and inner hyphens, other than 'test', 'preview', 'pr-N' and 'NAME-test'. For production, omit 'env'."
                                    .formatted(env)));
        });
        require(
                branches.values().stream().map(Branch::env).distinct().count() == branches.size(),
                "two branches have the same 'env', or none. Give each its own.");
    }

    /** The release of a directory reads all its definitions, except hidden ones. */
    private static boolean isReadWith(String path, String file) {
        var prefix = path.equals(".") ? "" : path + "/";
        return file.equals(path)
                || (file.startsWith(prefix) && !("/" + file.substring(prefix.length())).contains("/."));
    }

    private static String relative(String path) {
        var plain = path.replaceFirst("^\\./(?=.)", "").replaceFirst("(?<=.)/$", "");
        require(
                plain.equals(".") || (BundleEntry.isInside(plain) && plain.matches("[^\\p{Cntrl}]{1,300}")),
                "'%.300s' must be a path inside the repository, such as 'deploy'.".formatted(path));
        return plain;
    }

    private static void require(boolean holds, String cause) {
        if (!holds) {
            throw new IllegalArgumentException(cause);
        }
    }
}

package io.moorage.api.tenancy;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The launch policy of one role.
 *
 * @param defaultUser the user of tasks that name none; empty for the {@link RoleUser}
 * @param lists the allowed values by rule name, where {@code *} allows all; a missing rule has its default
 */
@Experimental
public record LaunchRules(
        Optional<String> defaultUser, boolean privileged, boolean exec, Map<String, List<String>> lists) {
    /** The rules that list values, with their defaults. */
    public static final Map<String, List<String>> LISTS = Map.ofEntries(
            Map.entry("users", List.of()),
            Map.entry("host_paths", List.of()),
            Map.entry("read_only_host_paths", List.of()),
            Map.entry("file_uris", List.of()),
            Map.entry("hadoop_uris", List.of()),
            Map.entry("networks", List.of()),
            Map.entry("webhooks", List.of()),
            Map.entry("proxy_hosts", List.of()),
            Map.entry(HostGrants.LOCAL_URLS, List.of()),
            Map.entry(HostGrants.LINK_LOCAL, List.of()),
            Map.entry(HostGrants.REGISTRY_LOGINS, List.of()),
            Map.entry("runtimes", List.of()),
            Map.entry("steps", List.of()),
            Map.entry("devices", List.of("*")),
            Map.entry(
                    "docker_parameters",
                    List.of(
                            "add-host",
                            "cap-drop",
                            "dns",
                            "dns-opt",
                            "dns-option",
                            "dns-search",
                            "domainname",
                            "entrypoint",
                            "env",
                            "hostname",
                            "init",
                            "read-only",
                            "restart",
                            "rm",
                            "shm-size",
                            "stop-signal",
                            "workdir")));

    /** The rules of a confined caller to whom the operator granted nothing. */
    public static final LaunchRules RESTRICTED = new LaunchRules(Optional.empty(), false, true, Map.of());

    /** The entry of a role whose tasks are neither checked nor given a default user. */
    public static final LaunchRules UNRESTRICTED =
            new LaunchRules(Optional.empty(), true, true, Map.of("*", List.of("*")));

    private static final Pattern REMOTE_URI = Pattern.compile("(?i)(https?|ftp)://");
    /** Excludes escapes, queries and parent directories, so that the fetcher reads the path that was checked. */
    private static final Pattern PLAIN_FILE = Pattern.compile("(?:file://)?(?!.*/\\.\\.(?:/|$))(/[\\w./+=@,~-]*)");

    public LaunchRules {
        lists = Map.copyOf(lists);
    }

    /** Returns whether a rule lists the value. */
    public boolean allows(String rule, String value) {
        return values(rule).contains("*") || values(rule).contains(value);
    }

    /** Returns whether {@code proxy_hosts} lists a lower-case host name, or a {@code *.DOMAIN} that covers it. */
    public boolean allowsProxyHost(String host) {
        return values("proxy_hosts").stream()
                .map(allowed -> allowed.toLowerCase(Locale.ROOT))
                .anyMatch(allowed -> allowed.equals("*")
                        || allowed.equals(host)
                        || (allowed.startsWith("*.") && host.endsWith(allowed.substring(1))));
    }

    public HostGrants hostGrants() {
        return new HostGrants(
                values(HostGrants.LOCAL_URLS), values(HostGrants.LINK_LOCAL), values(HostGrants.REGISTRY_LOGINS));
    }

    private List<String> values(String rule) {
        return lists.getOrDefault(rule, LISTS.getOrDefault(rule, List.of()));
    }

    String canonical() {
        return "%s %s %s".formatted(defaultUser.orElse(""), privileged, new TreeMap<>(lists));
    }

    /** A rule and the setting that it forbids. */
    record Violation(String rule, String subject) {}

    List<Violation> violations(TaskInfo task, Predicate<String> ownUser, boolean imageUsers) {
        var found = new ArrayList<Violation>();
        ProcessAccess.all(task).forEach(process -> found.addAll(violations(process, ownUser, imageUsers)));
        // A plugin handles the task's values with the agent's rights.
        var settings = TaskSettings.of(task);
        settings.runtime().filter(RuntimeStatus::isOfPlugin).ifPresent(name -> require("runtimes", name, found));
        settings.steps().forEach(step -> require("steps", step.name(), found));
        return found;
    }

    List<Violation> violations(ProcessAccess process, Predicate<String> ownUser, boolean imageUsers) {
        var found = new ArrayList<Violation>();
        if (process.imageUser().isPresent() && !imageUsers) {
            found.add(new Violation(ImageUser.RULE, "the users of an image"));
        }
        var user = process.account().equals(ProcessAccess.ROOT) ? ProcessAccess.ROOT : process.user();
        if (!ownUser.test(user) && !allowsUser(user)) {
            found.add(new Violation("users", "user '%s'".formatted(user)));
        }
        process.container().ifPresent(container -> checkContainer(container, process, found));
        for (var uri : process.command().uris()) {
            if (uri.bundle().isPresent()) {
                continue; // The master serves only the bundles of the task's own role.
            }
            if (uri.needsHadoop() ? !HadoopGrants.allow(values("hadoop_uris"), uri.value()) : !allowsUri(uri.value())) {
                found.add(new Violation(
                        uri.needsHadoop() ? "hadoop_uris" : "file_uris", "fetching '%s'".formatted(uri.value())));
            }
        }
        // The agent cannot become a user of the image, so it would unpack the archives as root.
        if (process.hasImage()
                && !process.command().uris().isEmpty()
                && RoleUser.id(user).isEmpty()
                && !allowsUser(ProcessAccess.ROOT)) {
            found.add(new Violation(
                    "users", "root, which fetches the files of a container with user '%s'".formatted(user)));
        }
        process.resources().stream()
                .map(resource -> resource.name())
                .filter(name -> !Resources.BUILT_IN.contains(name))
                .forEach(name -> require("devices", name, found));
        return found;
    }

    private void checkContainer(ContainerInfo container, ProcessAccess process, List<Violation> found) {
        if (container.privileged() && !privileged) {
            found.add(new Violation("privileged", "a privileged container"));
        }
        // Paths must match exactly: below a writable directory, a task could plant a link to any other.
        container.volumes().stream()
                .filter(volume -> !process.owns(volume))
                .filter(volume -> !(volume.readOnly() && allows("read_only_host_paths", volume.hostPath())))
                .forEach(volume -> require("host_paths", volume.hostPath(), found));
        container.parameters().stream()
                .map(ContainerInfo.Parameter::key)
                .filter(key -> !key.equals(ProcessAccess.USER_PARAMETER))
                .forEach(key -> require("docker_parameters", key, found));
        container.parameters().stream()
                .filter(parameter -> !privileged && DockerOptions.privileged(parameter))
                .forEach(parameter ->
                        found.add(new Violation("privileged", "the Docker parameter '%s'".formatted(parameter.key()))));
        DockerOptions.value(container.parameters(), "network")
                .filter(name -> !DockerOptions.NETWORK_MODES.contains(name))
                .ifPresent(name -> require("networks", name, found));
        container.networks().forEach(network -> require("networks", network.name(), found));
    }

    private void require(String rule, String value, List<Violation> found) {
        if (!allows(rule, value)) {
            found.add(new Violation(rule, "'%s'".formatted(value)));
        }
    }

    private boolean allowsUser(String user) {
        return allows("users", user) || defaultUser.equals(Optional.of(user));
    }

    private boolean allowsUri(String uri) {
        if (REMOTE_URI.matcher(uri).lookingAt() || values("file_uris").contains("*")) {
            return true;
        }
        var file = PLAIN_FILE.matcher(uri);
        return file.matches()
                && values("file_uris").stream()
                        .anyMatch(allowed ->
                                (file.group(1) + "/").startsWith(allowed.endsWith("/") ? allowed : allowed + "/"));
    }
}

package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.ImageBuild;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of a directory that a build can copy, with its Dockerfile.
 *
 * @param dockerfile its path in the bundle
 */
public record BuildContext(LocalBundle bundle, String dockerfile) {
    private static final String IGNORE_FILE = ".dockerignore";
    private static final int IGNORE_BYTES_MAX = 1 << 20;
    private static final Pattern COPIES_DEFINITION = Pattern.compile("(?m)^(?![ \\t]*+#).*(moorage|\\*)\\.(y|\\*)");
    private static final Pattern NAMES_ENV_FILE = Pattern.compile("(?<![\\w.])\\.env[\\w.*-]*");

    /** Reads the directory, without the {@code omitted} paths unless an ignore file includes them. Sends none of it. */
    public static BuildContext of(
            Verb verb, MasterClient master, Path directory, Path dockerfile, List<String> omitted) {
        var path = new ArrayList<String>();
        var bundle = new LocalBundle(verb, master, directory, IGNORE_FILE, () -> {
            var entries = scan(directory, dockerfile, omitted, verb::warn);
            path.add(pathOf(dockerfile.toRealPath(), entries).orElseThrow());
            return entries;
        });
        return new BuildContext(bundle, path.getFirst());
    }

    static List<LocalEntry> scan(Path directory, Path dockerfile, List<String> omitted, Consumer<String> warnings)
            throws IOException {
        if (!Files.isRegularFile(dockerfile)) {
            throw FailedException.refused(
                    "Cannot build the directory '%s'.".formatted(directory),
                    "The Dockerfile '%s' does not exist.".formatted(dockerfile),
                    "Create it, or name another one in 'build.dockerfile', relative to the directory.");
        }
        var specific = dockerfile.resolveSibling(dockerfile.getFileName() + IGNORE_FILE);
        boolean hasSpecific = Files.exists(specific);
        var rules =
                rules(hasSpecific ? specific : directory.resolve(IGNORE_FILE)).after(defaults(dockerfile, omitted));
        var entries = new ArrayList<LocalEntry>();
        for (var entry :
                DirectoryScan.of(directory, rules, Instant.now(), warnings).reversed()) {
            var path = entry.header().path();
            boolean holdsIncluded =
                    !entries.isEmpty() && entries.getLast().header().path().startsWith(path + "/");
            // Docker would apply the general file to the bundle again.
            if ((holdsIncluded || !rules.ignores(path)) && !(hasSpecific && path.equals(IGNORE_FILE))) {
                entries.add(entry);
            }
        }
        if (entries.stream().anyMatch(entry -> entry.header().path().equals(".git/index"))) {
            warnings.accept(
                    "The context includes .git, so git commands cause builds. List it in .dockerignore unless the build reads it.");
        }
        var real = dockerfile.toRealPath();
        if (pathOf(real, entries).isEmpty()) {
            var header = new BundleEntry(BundleEntry.Type.FILE, ImageBuild.DETACHED_DOCKERFILE, Files.size(real));
            entries.add(new LocalEntry(header, real, "", Optional.empty()));
        }
        return entries.reversed();
    }

    /** An edit of the definition must not change the image, unless the Dockerfile names that file. It can also name {@link EnvFiles}. */
    private static DockerIgnore defaults(Path dockerfile, List<String> omitted) throws IOException {
        try (var in = Files.newInputStream(dockerfile)) {
            var text = new String(in.readNBytes(IGNORE_BYTES_MAX), StandardCharsets.ISO_8859_1);
            var requested = text.lines()
                    .filter(line -> !line.stripLeading().startsWith("#"))
                    .flatMap(line -> NAMES_ENV_FILE.matcher(line).results())
                    .map(name -> "\n!**/" + name.group())
                    .collect(Collectors.joining());
            var others = omitted.stream()
                    .map(path -> "\n" + path.replaceAll("[^\\w/]", "\\\\$0"))
                    .collect(Collectors.joining());
            return DockerIgnore.parse(
                    (COPIES_DEFINITION.matcher(text).find() ? "" : "moorage.yaml\nmoorage.yml") + others + requested);
        }
    }

    private static Optional<String> pathOf(Path file, List<LocalEntry> entries) {
        return entries.stream()
                .filter(entry -> Objects.equals(entry.file(), file))
                .map(entry -> entry.header().path())
                .findFirst();
    }

    private static DockerIgnore rules(Path file) throws IOException {
        if (!Files.exists(file)) {
            return DockerIgnore.parse("");
        }
        try {
            if (Files.size(file) > IGNORE_BYTES_MAX) {
                throw new IllegalArgumentException("It exceeds the limit of %d MiB".formatted(IGNORE_BYTES_MAX >> 20));
            }
            return DockerIgnore.parse(UserText.normalize(IgnoreFile.text(file)));
        } catch (IllegalArgumentException invalid) {
            throw FailedException.usage(
                    "Cannot use the ignore file '%s'.".formatted(file),
                    invalid.getMessage() + ".",
                    "Correct the file and retry.");
        }
    }
}

package io.moorage.server.setup.host;

import io.moorage.codec.DiskFiles;
import io.moorage.codec.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The program files from which the services run. A release archive is copied, because it may be in a home directory, and
 * because keepers and tasks still load its files after an upgrade.
 *
 * @param source the directory of the running program
 */
public record Installation(Path source) {
    private static final Path PACKAGE = Path.of("/usr/lib/moorage");
    private static final Path COPIES = Path.of("/usr/local/lib/moorage");
    private static final int ID_LENGTH = 12;

    public static Installation ofThisProcess() {
        return new Installation(Path.of(System.getProperty("moorage.home", "/")));
    }

    /** Returns false for a build in a source checkout. */
    public boolean isRelease() {
        return Files.isDirectory(source.resolve("libexec")) && Files.exists(source.resolve("moor.jar"));
    }

    public boolean isPackage() {
        return source.startsWith(PACKAGE);
    }

    public Path launcher() {
        return Path.of(isPackage() ? "/usr/bin/moor" : "/usr/local/bin/moor");
    }

    /** Returns the directory from which the services will run. The SBOM has the checksums of the release's files. */
    public Path target() throws IOException {
        return isPackage()
                ? PACKAGE
                : COPIES.resolve("builds")
                        .resolve(Sha256.of(source.resolve("sbom.cdx.json")).substring(0, ID_LENGTH));
    }

    public void install() throws IOException, InterruptedException {
        if (isPackage()) {
            return;
        }
        var target = target();
        if (!Files.exists(target)) {
            var draft = target.resolveSibling("incomplete");
            DiskFiles.deleteTree(draft);
            HostFile.createDirectories(draft);
            // Only the release's own entries, because the operator may have saved keys beside them.
            for (var name : List.of(
                    "moor",
                    "moor.jar",
                    "lib",
                    "libexec",
                    "runtime",
                    "plugins",
                    "bench",
                    "clients",
                    "maven",
                    "docs",
                    "examples",
                    "LICENSE",
                    "THIRD-PARTY-NOTICES.txt",
                    "sbom.cdx.json")) {
                if (Files.exists(source.resolve(name))) {
                    HostCommands.run(
                            "cp",
                            "-R",
                            "--preserve=timestamps",
                            source.resolve(name).toString(),
                            draft.toString());
                }
            }
            HostCommands.run("chmod", "-R", "u=rwX,go=rX", draft.toString());
            HostCommands.run("sync", "--file-system", draft.toString());
            Files.move(draft, target);
        }
        HostFile.createDirectories(launcher().resolveSibling(""));
        HostCommands.run(
                "ln", "-sfn", target.resolve("moor").toString(), launcher().toString());
    }

    /** Deletes earlier copies that no process uses. A task that has not started Java yet has its copy in {@code JAVA_HOME}. */
    public void deleteUnusedCopies() throws IOException {
        if (!isPackage()) {
            deleteUnusedSiblings(target(), Path.of("/proc"));
        }
    }

    /** Java does not map its jars, so with {@code MOOR_JAVA_HOME} only the command line names the copy. */
    static void deleteUnusedSiblings(Path current, Path processes) throws IOException {
        try (var builds = Files.list(current.resolveSibling(""));
                var all = Files.list(processes)) {
            var files = all.filter(path -> path.toString().matches(".*/\\d+"))
                    .flatMap(process -> Stream.of("maps", "environ", "cmdline").map(process::resolve))
                    .toList();
            for (var build : builds.toList()) {
                if (!build.equals(current) && files.stream().noneMatch(file -> mentions(file, build))) {
                    DiskFiles.deleteTree(build);
                }
            }
        }
    }

    private static boolean mentions(Path file, Path build) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(build + "/");
        } catch (IOException exited) {
            return false;
        }
    }
}

package io.moorage.endtoend;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Python packages for tests, in the layout of a package index: {@code simple/NAME/WHEEL}. */
record TestWheels(Path directory) {
    /**
     * A build backend without dependencies, for a project with the module {@code NAME.py}. It reads {@code requires.txt}, and runs
     * {@code build.sh} if that exists.
     */
    @SuppressWarnings("InlineFormatString") // It is a program of its own.
    private static final String BACKEND = """
            import os, pathlib, subprocess, zipfile
            name = "%s"
            def prepare_metadata_for_build_wheel(directory, config_settings=None):
                info = pathlib.Path(directory, name + "-1.dist-info")
                info.mkdir()
                (info / "METADATA").write_text(metadata())
                return info.name
            def metadata():
                needed = pathlib.Path("requires.txt").read_text().split()
                return f"Metadata-Version: 2.1\\nName: {name}\\nVersion: 1\\n" + "".join(f"Requires-Dist: {n}\\n" for n in needed)
            def build_wheel(directory, config_settings=None, metadata_directory=None):
                if os.path.exists("build.sh"):
                    subprocess.run(["sh", "build.sh"], check=True)
                with zipfile.ZipFile(f"{directory}/{name}-1-py3-none-any.whl", "w") as wheel:
                    wheel.write(name + ".py")
                    wheel.writestr(name + "-1.dist-info/METADATA", metadata())
                    wheel.writestr(name + "-1.dist-info/WHEEL", "Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any\\n")
                    wheel.writestr(name + "-1.dist-info/RECORD", "")
                return name + "-1-py3-none-any.whl"
            prepare_metadata_for_build_editable = prepare_metadata_for_build_wheel
            """;

    /** Adds a package whose module has {@code VERSION}, and whose command of the same name prints both. */
    Path publish(String name, String version, String... requirements) throws IOException {
        var info = "%s-%s.dist-info/".formatted(name, version);
        var files = new TreeMap<>(Map.of(
                name + ".py",
                "VERSION = '%s'\ndef main(): print('%s', VERSION)\n".formatted(version, name),
                info + "METADATA",
                "Metadata-Version: 2.1\nName: %s\nVersion: %s\n".formatted(name, version)
                        + Stream.of(requirements)
                                .map("Requires-Dist: %s\n"::formatted)
                                .collect(Collectors.joining()),
                info + "WHEEL",
                "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
                info + "entry_points.txt",
                "[console_scripts]\n%1$s = %1$s:main\n".formatted(name),
                info + "RECORD",
                ""));
        var wheel = Files.createDirectories(directory.resolve("simple").resolve(name))
                .resolve("%s-%s-py3-none-any.whl".formatted(name, version));
        try (var zip = new ZipOutputStream(Files.newOutputStream(wheel))) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return wheel;
    }

    /** Writes a project that is built from its source. */
    static void project(Path directory, String name, String... requirements) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("backend.py"), BACKEND.formatted(name));
        Files.writeString(directory.resolve("requires.txt"), String.join("\n", requirements));
        Files.writeString(directory.resolve(name + ".py"), "TEXT = 'first'\n");
        Files.writeString(directory.resolve("pyproject.toml"), """
                [project]
                name = "%s"
                version = "1"
                dynamic = ["dependencies"]
                [build-system]
                requires = []
                build-backend = "backend"
                backend-path = ["."]
                """.formatted(name));
    }
}

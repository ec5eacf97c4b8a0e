package io.moorage.endtoend;

import io.moorage.testing.FakeModelHub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;

/** Supplies the real model and packages of the model guide inside a shell's network namespace, which has no route out. */
final class ModelMirror {
    private static final List<String> FILES = List.of("tokenizer.json", "onnx/model.onnx", "onnx/model_quantized.onnx");

    private ModelMirror() {}

    /** The hub's process ends with the namespace. */
    static void start(GuideShell shell) throws IOException {
        var downloads = AuthorShell.ROOT.resolve(".build/onnx");
        var host = shell.host();
        useWheels(host.home().resolve("moorage"), downloads.resolve("wheels"));
        host.start(
                "hub",
                "'%s/bin/java' -cp '%s' %s '%s'"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                ModelMirror.class.getName(),
                                downloads.resolve("model")));
        shell.set("HF_ENDPOINT", host.await("grep -s ^http: hub.log", "http:").strip());
        shell.set("MOORAGE_UV", PythonCluster.UV);
    }

    /** The wheels are only this platform's. uv would resolve for all platforms, so it gets the complete list instead. */
    private static void useWheels(Path directory, Path wheels) throws IOException {
        Files.writeString(directory.resolve("uv.toml"), """
                no-index = true
                find-links = ["%s"]
                pip.no-deps = true
                """.formatted(wheels));
        try (var files = Files.list(wheels)) {
            var names = files.map(wheel -> wheel.getFileName().toString().replaceFirst("-.*", ""));
            Files.write(
                    directory.resolve("examples/model/requirements.txt"), names.toList(), StandardOpenOption.APPEND);
        }
    }

    /** Serves the model in a directory, and prints the hub's address. */
    public static void main(String[] arguments) throws IOException {
        var files = new HashMap<String, byte[]>();
        for (var file : FILES) {
            files.put(file, Files.readAllBytes(Path.of(arguments[0], file)));
        }
        var hub = new FakeModelHub();
        hub.publish("Xenova/all-MiniLM-L6-v2", files);
        System.out.println(hub.url());
    }
}

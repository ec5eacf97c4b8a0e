package io.moorage.benchmarks.serve;

import io.moorage.benchmarks.report.Report;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The Python environment and the model that both systems use. They stay in the user's cache for later runs. */
public record ServeDownloads(Path directory) {
    static final String RAY_VERSION = "2.60.0";
    static final String WEIGHTS_SHA256 = "759c3cd2b7fe7e93933ad23c4c9181b7396442a2ed746ec7c1d46192c469c46e";

    private static final String FILES = "/Xenova/all-MiniLM-L6-v2/resolve/751bff37182d3f1213fa05d7196b954e230abad9";
    private static final String SCRIPT = """
            python3 -m venv venv
            venv/bin/pip install --quiet "ray[serve]==$1" onnxruntime==1.32.0 tokenizers==1.0.1
            curl -fsSL -O "$2/tokenizer.json" -O "$2/onnx/model.onnx"
            echo "$3  model.onnx" | sha256sum --check --quiet""";

    /** Downloads whatever an earlier run has not. */
    public static ServeDownloads complete(Invocation user, Report report) throws IOException, InterruptedException {
        var directory = Files.createDirectories(user.home().resolve(".cache/moorage/bench-serve"));
        var done = directory.resolve("complete-" + RAY_VERSION);
        if (!Files.exists(done)) {
            report.say("Downloading Ray Serve, ONNX Runtime and the model into '%s'.".formatted(directory));
            var files = user.variable("HF_ENDPOINT").orElse("https://huggingface.co") + FILES;
            var log = directory.resolve("download.log");
            var process = new ProcessBuilder(List.of("sh", "-ec", SCRIPT, "sh", RAY_VERSION, files, WEIGHTS_SHA256))
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            if (process.waitFor() != 0) {
                throw FailedException.refused(
                        "Cannot download Ray Serve and the model.",
                        Files.readString(log).strip(),
                        "Fix the error above and rerun the benchmark.");
            }
            Files.writeString(done, "");
        }
        return new ServeDownloads(directory);
    }

    Path python() {
        return directory.resolve("venv/bin/python");
    }

    Path weights() {
        return directory.resolve("model.onnx");
    }

    Path tokenizer() {
        return directory.resolve("tokenizer.json");
    }
}

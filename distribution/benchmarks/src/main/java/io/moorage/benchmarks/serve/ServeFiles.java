package io.moorage.benchmarks.serve;

import io.moorage.benchmarks.ingress.IngressServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.operator.OperatorCreationException;

/** The programs and the certificate of one run, beside the downloads. */
record ServeFiles(Path directory, ServeDownloads downloads) {

    static ServeFiles write(Path directory, ServeDownloads downloads) throws IOException {
        for (var name : List.of("model.py", "server.py", "ray_peer.py")) {
            try (var in = Objects.requireNonNull(ServeFiles.class.getResourceAsStream(name))) {
                Files.copy(in, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        var files = new ServeFiles(directory, downloads);
        try {
            Files.writeString(files.certificate(), IngressServers.certificate());
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("Cannot create a certificate.", e);
        }
        return files;
    }

    /** Also contains the key. */
    Path certificate() {
        return directory.resolve("localhost.pem");
    }

    /** Returns the shell command of a server that loads nothing. */
    String trivialServer() {
        return "exec '%s' '%s'".formatted(downloads.python(), directory.resolve("server.py"));
    }

    String modelServer(Path weights) {
        return "%s '%s' '%s'".formatted(trivialServer(), weights, downloads.tokenizer());
    }
}

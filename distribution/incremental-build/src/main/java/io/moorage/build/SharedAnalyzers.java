package io.moorage.build;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;

/**
 * A Java agent that puts Error Prone and NullAway on the class path of Maven's JVM. Otherwise javac loads them in a new class
 * loader for each of over 100 compilations, and each begins in the interpreter. The {@code mvn} script has no option for this.
 */
public final class SharedAnalyzers {
    private SharedAnalyzers() {}

    /** Takes the directory with their jars. */
    public static void premain(String directory, Instrumentation instrumentation) throws IOException {
        try (var jars = Files.newDirectoryStream(Path.of(directory), "*.jar")) {
            for (var path : jars) {
                try (var jar = new JarFile(path.toFile())) {
                    instrumentation.appendToSystemClassLoaderSearch(jar);
                }
            }
        }
    }
}

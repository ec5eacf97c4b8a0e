package io.moorage.cli.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The locale of this JVM, which decodes arguments, variables and file names with it. Where the caller's has only ASCII,
 * the launcher replaces {@code LC_ALL}.
 */
public final class ProcessLocale {
    public static final String VARIABLE = "LC_ALL";

    /** Set by the launcher to the value that it has replaced, which may be empty. */
    private static final String REPLACED = "MOOR_CALLER_LC_ALL";

    private ProcessLocale() {}

    /** Returns the variables as the caller set them, so that a definition never receives the launcher's locale. */
    static Map<String, String> callerEnvironment(Map<String, String> environment) {
        var restored = new HashMap<>(environment);
        var replaced = restored.remove(REPLACED);
        if (replaced != null) {
            restored.compute(VARIABLE, (name, own) -> replaced.isEmpty() ? null : replaced);
        }
        return restored;
    }

    /** Fails if the JVM has replaced bytes of an argument, because a task would receive the damaged text. */
    public static void checkArguments(String... arguments) {
        var suspect = Stream.of(arguments).filter(one -> one.contains("\uFFFD")).findFirst();
        if (suspect.isEmpty()) {
            return;
        }
        var charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), Charset.defaultCharset());
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(Files.readAllBytes(Path.of("/proc/self/cmdline"))));
        } catch (CharacterCodingException invalid) {
            throw FailedException.usage(
                    "Cannot read the command line.",
                    "Argument %d is not valid %s.".formatted(List.of(arguments).indexOf(suspect.get()) + 1, charset),
                    "Pass UTF-8 text, and set LC_ALL to a UTF-8 locale that 'locale -a' lists.");
        } catch (IOException notLinux) {
            // Without the original bytes, the character may be what the user typed.
        }
    }
}

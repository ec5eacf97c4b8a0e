package io.moorage.hosting.process;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.hosting.HostTimeZones;
import io.moorage.hosting.PluginFailure;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.trust.HostCertificates;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The process that a master starts for a plugin. It ends when its standard input does: that is the end of its master, however that came.
 */
public final class SupervisedProcess {
    /** Refused for good, or the zip cannot run: starting it again is useless until somebody has changed something. */
    public static final int REFUSED = 10;

    /** A callback did not return. */
    public static final int STUCK = 11;

    private static final int OK = 0;

    private SupervisedProcess() {}

    /** Returns the two lines that the master writes to standard input. Arguments would be visible to other users. */
    public static String input(String secret, Map<String, String> settings) {
        return secret + "\n" + new ObjectMapper().valueToTree(settings) + "\n";
    }

    /** Called with the zip, where zips are unpacked, the master as {@code HOST:PORT}, {@code trusted} or {@code untrusted}, and the
     * fingerprint of the master's authority, empty if it speaks in clear text. */
    public static void main(String[] args) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var secret = in.readLine();
        var values = in.readLine();
        if (secret == null || values == null || args.length != 5) {
            System.out.println(
                    "This process is meant to be started by a master. To host a plugin manually, run 'moor plugin host'.");
            System.exit(REFUSED);
            return;
        }
        var authority = args[4].isEmpty() ? Set.<String>of() : Set.of(args[4]);
        var settings = new PluginProcess.Settings(
                Path.of(args[0]),
                Path.of(args[1]),
                args[2],
                args[3].equals("trusted"),
                secret,
                authority,
                new ObjectMapper().readerForMapOf(String.class).readValue(values));
        var main = Thread.currentThread();
        new Thread(() -> endWith(in, main), "parent-watch").start();
        HostCertificates.install();
        HostTimeZones.install();
        System.exit(run(settings));
    }

    private static int run(PluginProcess.Settings settings) {
        try {
            var process = PluginProcess.open(
                    settings, System.out::println, () -> Runtime.getRuntime().halt(STUCK));
            Runtime.getRuntime().addShutdownHook(new Thread(process::close, "host-stop"));
            var refused = process.run();
            refused.ifPresent(System.out::println);
            return refused.isPresent() ? REFUSED : OK;
        } catch (InterruptedException e) {
            return OK;
        } catch (Throwable e) {
            if (!(e instanceof PluginRefusedException) || e.getCause() != null) {
                PluginFailure.of(e).printStackTrace(System.out);
            }
            // The master reports the last line.
            System.out.println(PluginFailure.sentence(e).replace('\n', ' '));
            return REFUSED;
        }
    }

    /** Not by exit, which waits for whatever hangs. */
    private static void endWith(BufferedReader in, Thread main) {
        try {
            while (in.readLine() != null) {
                // the master says nothing after the settings
            }
        } catch (IOException e) {
            // as good as its end
        }
        try {
            var stack = List.of(main.getStackTrace());
            if (stack.stream().anyMatch(frame -> frame.getClassName().equals(HostedScheduler.class.getName()))) {
                System.out.println("The plugin was stopped in this callback:");
                stack.forEach(frame -> System.out.println("    at " + frame));
            }
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        } finally {
            Runtime.getRuntime().halt(OK);
        }
    }
}

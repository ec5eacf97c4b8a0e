package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the driver of a fault test as a process in the router's namespace of a new {@link FaultNetwork}. */
final class DriverProcess {
    private DriverProcess() {}

    /** Passes the directory, the prefix of the namespaces and the faults to the main class, which must exit with 0. */
    static void run(Class<?> main, Path home, List<String> faults) throws Exception {
        var log = home.resolve("driver.log");
        try (var hosts = new CabledHosts(FaultNetwork.HOSTS.toArray(String[]::new))) {
            var command = new ArrayList<>(hosts.on(FaultNetwork.ROUTER));
            command.addAll(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx512m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:MetaspaceSize=256m",
                    "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                    "-Dmoorage.test.caches=" + Boolean.getBoolean("moorage.test.caches"),
                    "--enable-native-access=ALL-UNNAMED",
                    "-cp",
                    System.getProperty("java.class.path"),
                    main.getName(),
                    home.toString(),
                    hosts.namespacePrefix()));
            command.addAll(faults);
            var driver = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(driver::destroy));
            try {
                boolean ended = driver.waitFor(10 + 3L * faults.size(), TimeUnit.MINUTES);

                assertThat(ended && driver.exitValue() == 0)
                        .withFailMessage("The logs and history are in %s%n%s", home, Files.readString(log))
                        .isTrue();
                System.out.print(Files.readString(log));
            } finally {
                driver.destroy();
                driver.waitFor();
                Keepers.endBelow(home);
            }
        }
    }

    /** Makes the calling driver exit on a failure, and kill its processes when it exits. */
    static void cleanUpOnExit() {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
    }
}

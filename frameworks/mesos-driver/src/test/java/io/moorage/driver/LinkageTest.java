package io.moorage.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.mesos.MesosNativeLibrary;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.Credential;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskInfo;
import org.apache.mesos.Protos.TaskStatus;
import org.apache.mesos.Scheduler;
import org.apache.mesos.SchedulerDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same driver classes with each packaging of the Mesos jar. The other tests use the plain one. */
@Timeout(60)
class LinkageTest {
    @Test
    void shouldTargetJava8AndNameNoProtobufRuntimeClass() throws Exception {
        try (var files = Files.walk(Path.of(location(Session.class).toURI()))) {
            assertThat(files.filter(file -> file.toString().endsWith(".class")))
                    .isNotEmpty()
                    .allSatisfy(file -> {
                        assertThat(Files.readAllBytes(file)[7]).isEqualTo((byte) 52);
                        assertThat(Files.readString(file, ISO_8859_1)).doesNotContain("/protobuf/");
                    });
        }
    }

    @Test
    void shouldLoadNoNativeLibrary() {
        MesosNativeLibrary.load();
        MesosNativeLibrary.load("missing.so");

        assertThat(MesosNativeLibrary.version())
                .hasToString(MesosNativeLibrary.VERSION)
                .isGreaterThan(new MesosNativeLibrary.Version(1, 9));
    }

    @ParameterizedTest
    @ValueSource(strings = {"oldest-shaded.jar", "newest-shaded.jar"})
    void shouldRunWithShadedProtobuf(String jar) throws Exception {
        URL[] path = {
            location(Session.class),
            location(Framework.class),
            Path.of("target/dependency", jar).toUri().toURL()
        };
        try (var loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
            runFramework(loader);
        }
    }

    @Test
    void shouldRunWithRelocatedProtobuf() throws Exception {
        runFramework(new RelocatingLoader());
    }

    private static void runFramework(ClassLoader loader) throws Exception {
        assertThatThrownBy(() -> loader.loadClass(Message.class.getName())).isInstanceOf(ClassNotFoundException.class);
        try (var master = new FakeMaster()) {
            loader.loadClass(Framework.class.getName())
                    .getMethod("start", String.class)
                    .invoke(null, master.address());

            master.acceptSubscription();
            master.offer();
            assertThat(master.nextCall().getAccept().getOperationsCount()).isOne();
            master.update(DriverFixture.ACKNOWLEDGEABLE);
            master.expect(DriverFixture.ACKNOWLEDGEMENT);
            master.expect("type: TEARDOWN");
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** Launches one task, acknowledges its status and stops. */
    public static final class Framework {
        private Framework() {}

        public static void start(String master) {
            var scheduler = (Scheduler) Proxy.newProxyInstance(
                    Scheduler.class.getClassLoader(), new Class<?>[] {Scheduler.class}, (proxy, method, arguments) -> {
                        var driver = (SchedulerDriver) arguments[0];
                        if (method.getName().equals("resourceOffers")) {
                            driver.launchTasks(
                                    List.of(OfferID.newBuilder().setValue("o").build()), List.of(task()));
                        } else if (method.getName().equals("statusUpdate")) {
                            driver.acknowledgeStatusUpdate((TaskStatus) arguments[1]);
                            driver.stop();
                        }
                        return null;
                    });
            var login = Credential.newBuilder().setPrincipal("p").build();
            new MesosSchedulerDriver(
                            scheduler,
                            FrameworkInfo.newBuilder().setUser("").setName("n").build(),
                            master,
                            false,
                            login)
                    .start();
        }

        private static TaskInfo task() {
            return TaskInfo.newBuilder()
                    .setName("n")
                    .setTaskId(TaskID.newBuilder().setValue("t"))
                    .setSlaveId(SlaveID.newBuilder().setValue("a"))
                    .build();
        }
    }

    /** Moves protobuf to another package, as Flink does. Names of equal length keep the class files valid. */
    private static final class RelocatingLoader extends ClassLoader {
        RelocatingLoader() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            var resource = name.replace("org.vendor.", "com.google.").replace('.', '/') + ".class";
            try (var in = getSystemResourceAsStream(resource)) {
                if (in == null || name.startsWith("com.google.")) {
                    throw new ClassNotFoundException(name);
                }
                var code = new String(in.readAllBytes(), ISO_8859_1);
                if (!name.startsWith("io.moorage.")) {
                    code = code.replace("com/google/", "org/vendor/").replace("com.google.", "org.vendor.");
                }
                return defineClass(name, code.getBytes(ISO_8859_1), 0, code.length());
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}

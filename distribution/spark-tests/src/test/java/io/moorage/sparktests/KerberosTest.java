package io.moorage.sparktests;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Ports;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kerby.kerberos.kerb.server.SimpleKdcServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java application in cluster mode, with a real KDC and the token provider of {@code TokenJob.java}. */
@Tag("full")
@Tag("spark")
class KerberosTest {
    private static final String PRINCIPAL = "ann@EXAMPLE.COM";

    @TempDir
    private Path directory;

    @Test
    void shouldGiveExecutorsTheDelegationTokensOfAKeytab() throws Exception {
        var keytab = directory.resolve("ann.keytab").toFile();
        var kdc = startKdc(keytab);
        try (var cluster = Cluster.withFrameworks(directory)) {
            cluster.addAgent("process", "cpus:2;mem:4096");
            var arguments = new ArrayList<>(List.of("--master", Spark.V4.scheme + cluster.address()));
            Collections.addAll(arguments, "--deploy-mode=cluster", "--properties-file", RemoteDriver.PROPERTIES);
            Collections.addAll(arguments, "--principal", PRINCIPAL, "--keytab", keytab.toString());
            Files.writeString(directory.resolve("core-site.xml"), """
                    <configuration>
                      <property><name>hadoop.security.authentication</name><value>kerberos</value></property>
                    </configuration>
                    """);
            for (var variable : List.of(
                    "SPARK_LOCAL_IP=127.0.0.1",
                    "HADOOP_CONF_DIR=" + directory,
                    "JAVA_TOOL_OPTIONS=-Djava.security.krb5.conf=" + directory.resolve("krb5.conf"))) {
                Collections.addAll(arguments, "--conf", "spark.moorage.driverEnv." + variable);
                Collections.addAll(arguments, "--conf", "spark.executorEnv." + variable);
            }
            Collections.addAll(arguments, "--class", "TokenJob", buildJar());

            var id = RemoteDriver.id(Spark.V4
                    .start(RemoteDriver.hook(), directory, "spark-submit", arguments)
                    .finish(0));

            cluster.await(
                    "the job's end",
                    () -> cluster.get("/moorage/v1/batch/" + id).has("endedAt"));
            assertThat(cluster.output("batch", "logs", id, "0"))
                    .as(cluster.output("logs", "--stderr", id))
                    .contains("token of " + PRINCIPAL);
        } finally {
            kdc.stop();
        }
    }

    private SimpleKdcServer startKdc(File keytab) throws Exception {
        var kdc = new SimpleKdcServer();
        kdc.setWorkDir(directory.toFile());
        kdc.setKdcHost("127.0.0.1");
        kdc.setKdcTcpPort(Ports.free());
        kdc.setAllowUdp(false);
        kdc.init();
        kdc.start();
        kdc.createAndExportPrincipals(keytab, PRINCIPAL);
        return kdc;
    }

    /** Compiles against the installed Spark, so that the tests do not depend on it. */
    private String buildJar() throws Exception {
        var classes = directory.resolve("classes");
        var services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("org.apache.spark.security.HadoopDelegationTokenProvider"), "TokenJob");
        var tools = System.getProperty("java.home") + "/bin/";
        var source = Path.of("src/test/kerberos/TokenJob.java").toAbsolutePath().toString();
        var spark = Spark.V4.home() + "/jars/*";
        Child.run(classes, tools + "javac", "--release=17", "-proc:none", "-cp", spark, "-d", ".", source);
        Child.run(classes, tools + "jar", "cf", "../job.jar", ".");
        return "job.jar";
    }
}

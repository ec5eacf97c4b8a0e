package io.moorage.spark;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.driver.JsonClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.SparkSubmitArguments;
import org.apache.spark.util.Utils;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An application as spark-submit received it.
 *
 * @param conf the properties, including those that options stand for
 * @param arguments the options without a property, the application's file, and its arguments
 * @param host what the submitting process uses, and the driver should too
 */
record Submission(SparkConf conf, List<String> arguments, Host host) {
    /**
     * The installation and trust of the submitting process.
     *
     * @param authorities CA certificates as PEM text
     */
    record Host(String javaHome, String jar, Map<String, String> environment, String authorities) {}

    static Submission of(SparkSubmitArguments options, SparkConf conf) throws IOException {
        var properties = new TreeMap<String, @Nullable String>();
        properties.put("spark.app.name", options.name());
        properties.put("spark.jars", absolute(options.jars()));
        properties.put("spark.files", absolute(options.files()));
        properties.put("spark.archives", absolute(options.archives()));
        properties.put("spark.submit.pyFiles", absolute(options.pyFiles()));
        properties.put("spark.jars.packages", options.packages());
        properties.put("spark.jars.excludes", options.packagesExclusions());
        properties.put("spark.jars.repositories", options.repositories());
        properties.put("spark.driver.cores", options.driverCores());
        properties.put("spark.driver.memory", options.driverMemory());
        properties.put("spark.driver.extraClassPath", options.driverExtraClassPath());
        properties.put("spark.driver.extraJavaOptions", options.driverExtraJavaOptions());
        properties.put("spark.driver.extraLibraryPath", options.driverExtraLibraryPath());
        properties.put("spark.driver.supervise", options.supervise() ? "true" : null);
        properties.put("spark.executor.cores", options.executorCores());
        properties.put("spark.executor.memory", options.executorMemory());
        properties.put("spark.cores.max", options.totalExecutorCores());
        properties.put("spark.kerberos.principal", options.principal());
        properties.put("spark.kerberos.keytab", options.keytab());
        var merged = conf.clone();
        properties.forEach((key, value) -> {
            if (value != null) {
                merged.set(key, value);
            }
        });
        var arguments = new ArrayList<String>();
        if (options.mainClass() != null) {
            arguments.addAll(List.of("--class", options.mainClass()));
        }
        if (options.proxyUser() != null) {
            arguments.addAll(List.of("--proxy-user", options.proxyUser()));
        }
        arguments.add(options.primaryResource());
        arguments.addAll(CollectionConverters.asJava(options.childArgs()));
        var jar = Submission.class.getProtectionDomain().getCodeSource().getLocation();
        var host = new Host(
                System.getProperty("java.home"),
                Path.of(URI.create(jar.toString())).toString(),
                System.getenv(),
                JsonClient.authorities());
        return new Submission(merged, arguments, host);
    }

    String name() {
        return conf.get("spark.app.name");
    }

    /** Returns this submission with the role and user of a job's definition. */
    Submission placedAs(JsonNode definition) {
        var placed = conf.clone();
        for (var field : List.of("role", "user")) {
            if (definition.hasNonNull(field)) {
                placed.set("spark.moorage." + field, definition.get(field).asText());
            }
        }
        return new Submission(placed, arguments, host);
    }

    private static @Nullable String absolute(@Nullable String paths) {
        return paths == null ? null : Utils.resolveURIs(paths);
    }
}

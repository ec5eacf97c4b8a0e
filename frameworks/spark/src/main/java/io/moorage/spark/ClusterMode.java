package io.moorage.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.SparkSubmitArguments;
import org.apache.spark.deploy.SparkSubmitOperation;
import scala.Option;

/** The entry points of {@code spark-submit --deploy-mode cluster}, {@code --status} and {@code --kill}. */
public final class ClusterMode implements SparkSubmitOperation {
    private interface Request {
        String send(Drivers drivers) throws IOException;
    }

    /** Called through {@link SubmitHook}. Exits after a submission in cluster mode, and returns for any other. */
    public static void intercept(SparkSubmitArguments arguments) {
        // Spark itself explains that its shells and servers have no cluster mode.
        boolean interactive = arguments.primaryResource().matches("(spark|pyspark|sparkr)-shell")
                || String.valueOf(arguments.mainClass()).startsWith("org.apache.spark.sql.");
        if (arguments.master().startsWith(MoorageCluster.SCHEME)
                && "cluster".equals(arguments.deployMode())
                && !interactive) {
            var conf = arguments.toSparkConf(Option.empty()).set("spark.master", arguments.master());
            run(
                    "submit '%s'".formatted(arguments.name()),
                    conf,
                    drivers -> drivers.submit(Submission.of(arguments, conf)));
            System.exit(0);
        }
    }

    @Override
    public boolean supports(String master) {
        return master.startsWith(MoorageCluster.SCHEME);
    }

    @Override
    public void printSubmissionStatus(String id, SparkConf conf) {
        run("read the status of '%s'".formatted(id), conf, drivers -> drivers.status(id));
    }

    @Override
    public void kill(String id, SparkConf conf) {
        run("kill '%s'".formatted(id), conf, drivers -> drivers.kill(id));
    }

    /** Spark would print a stack trace for an exception. */
    private static void run(String action, SparkConf conf, Request request) {
        try {
            var masters = conf.get("spark.master").substring(MoorageCluster.SCHEME.length());
            var drivers = new Drivers(new MasterApi(masters, new ApplicationConfig(conf)));
            System.out.println(printable(request.send(drivers)));
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            var cause = String.valueOf(e.getMessage());
            System.err.println(
                    printable(cause.startsWith("Cannot ") ? cause : "Cannot %s: %s".formatted(action, cause)));
            System.exit(1);
        }
    }

    private static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\n]]", "?");
    }
}

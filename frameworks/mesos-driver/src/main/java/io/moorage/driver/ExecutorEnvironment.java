package io.moorage.driver;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.FrameworkID;

/** The settings that an agent passes to an executor in its environment. */
final class ExecutorEnvironment {
    private static final Pattern DURATION = Pattern.compile("(\\d+(?:\\.\\d+)?)(ns|us|ms|secs|mins|hrs|days)");

    private final Map<String, String> variables;
    private final URI endpoint;
    private final FrameworkID frameworkId;
    final ExecutorID executorId;
    /** How long to try reconnecting; 0 if the framework does not checkpoint. */
    final long recoveryNanos;

    ExecutorEnvironment(Map<String, String> variables) {
        this.variables = variables;
        endpoint = URI.create("http://" + required("MESOS_AGENT_ENDPOINT") + "/api/v1/executor");
        frameworkId = FrameworkID.newBuilder()
                .setValue(required("MESOS_FRAMEWORK_ID"))
                .build();
        executorId =
                ExecutorID.newBuilder().setValue(required("MESOS_EXECUTOR_ID")).build();
        recoveryNanos = "1".equals(variables.get("MESOS_CHECKPOINT")) ? nanos(required("MESOS_RECOVERY_TIMEOUT")) : 0;
    }

    Subscription newSubscription() {
        Subscription subscription = new Subscription(endpoint, null, variables);
        Optional.ofNullable(variables.get("MESOS_EXECUTOR_AUTHENTICATION_TOKEN"))
                .ifPresent(subscription::bearerToken);
        return subscription;
    }

    /** Encodes a call. The field number of each call's body is its type plus three. */
    byte[] call(int type, ProtoWriter body) {
        return new ProtoWriter()
                .bytes(1, executorId.toByteArray())
                .bytes(2, frameworkId.toByteArray())
                .number(3, type)
                .message(type + 3, body)
                .toByteArray();
    }

    private String required(String name) {
        String value = variables.get(name);
        if (value == null) {
            throw new IllegalStateException(
                    "Cannot start the executor: " + name + " is not set. An agent must launch it.");
        }
        return value;
    }

    private static long nanos(String text) {
        Matcher parts = DURATION.matcher(text);
        if (!parts.matches()) {
            throw new IllegalStateException(
                    "MESOS_RECOVERY_TIMEOUT must be a duration such as 15mins; got '" + text + "'.");
        }
        return (long) (Double.parseDouble(parts.group(1)) * unit(parts.group(2)).toNanos(1));
    }

    private static TimeUnit unit(String name) {
        switch (name) {
            case "ns":
                return TimeUnit.NANOSECONDS;
            case "us":
                return TimeUnit.MICROSECONDS;
            case "ms":
                return TimeUnit.MILLISECONDS;
            case "secs":
                return TimeUnit.SECONDS;
            case "mins":
                return TimeUnit.MINUTES;
            case "hrs":
                return TimeUnit.HOURS;
            default:
                return TimeUnit.DAYS;
        }
    }
}

package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.mesos.Protos.Credential;
import org.apache.mesos.Protos.FrameworkID;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskState;
import org.apache.mesos.Protos.TaskStatus;
import org.jspecify.annotations.Nullable;

/** The framework's current description, which every subscription repeats. Not thread-safe. */
final class Registration {
    // Read by number, because older Mesos jars lack the accessors.
    private static final int CAPABILITIES = 10;
    private static final int ROLES = 12;
    private static final int PARTITION_AWARE = 5;

    private final Set<String> suppressedRoles;
    private final byte[] offerConstraints;
    private FrameworkInfo framework;

    Registration(
            FrameworkInfo framework,
            @Nullable Credential credential,
            Collection<String> suppressedRoles,
            byte[] offerConstraints) {
        FrameworkInfo.Builder complete = framework.toBuilder();
        if (framework.getUser().isEmpty()) {
            complete.setUser(System.getProperty("user.name"));
        }
        if (framework.getHostname().isEmpty()) {
            complete.setHostname(localHostname());
        }
        if (framework.getId().getValue().isEmpty()) {
            complete.clearId();
        }
        if (credential != null && !framework.hasPrincipal()) {
            complete.setPrincipal(credential.getPrincipal());
        }
        this.framework = complete.build();
        this.suppressedRoles = new LinkedHashSet<>(suppressedRoles);
        this.offerConstraints = offerConstraints;
    }

    FrameworkInfo framework() {
        return framework;
    }

    void assign(FrameworkID id) {
        framework = framework.toBuilder().setId(id).build();
    }

    /** Suppresses the given roles, or else all. As in libmesos, that is not remembered without MULTI_ROLE. */
    void suppress(Collection<String> roles) {
        suppressedRoles.addAll(roles);
        if (roles.isEmpty()) {
            fields().repeated(ROLES).forEach(role -> suppressedRoles.add(new String(role, UTF_8)));
        }
    }

    /** Revives the given roles, or else all. */
    void revive(Collection<String> roles) {
        suppressedRoles.removeIf(role -> roles.isEmpty() || roles.contains(role));
    }

    /** Returns the body of both SUBSCRIBE and UPDATE_FRAMEWORK. */
    ProtoWriter body() {
        ProtoWriter body = new ProtoWriter().bytes(1, framework.toByteArray()).strings(2, suppressedRoles);
        return offerConstraints.length == 0 ? body : body.bytes(3, offerConstraints);
    }

    /** Returns the status of a task whose launch never reached a master. */
    TaskStatus undelivered(TaskID task) {
        boolean partitionAware = fields().repeated(CAPABILITIES).stream()
                .anyMatch(capability -> new ProtoFields(capability).number(1) == PARTITION_AWARE);
        return TaskStatus.newBuilder()
                .setTaskId(task)
                .setState(partitionAware ? TaskState.TASK_DROPPED : TaskState.TASK_LOST)
                .setSource(TaskStatus.Source.SOURCE_MASTER)
                .setReason(TaskStatus.Reason.REASON_MASTER_DISCONNECTED)
                .setMessage("Master disconnected")
                .setTimestamp(System.currentTimeMillis() / 1000.0)
                .build();
    }

    private ProtoFields fields() {
        return new ProtoFields(framework.toByteArray());
    }

    private static String localHostname() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}

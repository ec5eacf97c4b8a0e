package org.apache.mesos;

import io.moorage.driver.HttpSchedulerDriver;
import java.util.Collection;
import java.util.Collections;
import org.apache.mesos.Protos.Credential;
import org.apache.mesos.Protos.FrameworkInfo;

/** Replaces the Mesos jar's class of this name, which needs libmesos. This jar must precede it on the class path. */
public class MesosSchedulerDriver extends HttpSchedulerDriver {
    public MesosSchedulerDriver(Scheduler scheduler, FrameworkInfo framework, String master) {
        super(scheduler, framework, Collections.emptyList(), master, true, null);
    }

    public MesosSchedulerDriver(Scheduler scheduler, FrameworkInfo framework, String master, Credential credential) {
        super(scheduler, framework, Collections.emptyList(), master, true, credential);
    }

    public MesosSchedulerDriver(
            Scheduler scheduler, FrameworkInfo framework, String master, boolean implicitAcknowledgements) {
        super(scheduler, framework, Collections.emptyList(), master, implicitAcknowledgements, null);
    }

    public MesosSchedulerDriver(
            Scheduler scheduler,
            FrameworkInfo framework,
            String master,
            boolean implicitAcknowledgements,
            Credential credential) {
        super(scheduler, framework, Collections.emptyList(), master, implicitAcknowledgements, credential);
    }

    public MesosSchedulerDriver(
            Scheduler scheduler,
            FrameworkInfo framework,
            Collection<String> suppressedRoles,
            String master,
            boolean implicitAcknowledgements) {
        super(scheduler, framework, suppressedRoles, master, implicitAcknowledgements, null);
    }

    public MesosSchedulerDriver(
            Scheduler scheduler,
            FrameworkInfo framework,
            Collection<String> suppressedRoles,
            String master,
            boolean implicitAcknowledgements,
            Credential credential) {
        super(scheduler, framework, suppressedRoles, master, implicitAcknowledgements, credential);
    }
}

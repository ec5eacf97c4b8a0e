package io.moorage.master.lists;

import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.certificates.AutomaticCertificates;
import io.moorage.master.identity.ProxyPolls;
import io.moorage.master.plugins.status.PluginState;
import io.moorage.master.plugins.status.PluginStatus;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.protocol.api.NamedVolumeApi;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Collects the problems that a viewer may see. */
final class ProblemFinder {
    /** How long a service that was created, updated or scaled may deploy without a ready instance. */
    private static final Duration START_TIME = Duration.ofMinutes(5);

    static final String OUTAGE = "outage";

    private static final Map<String, String> WORKLOAD_TITLES = Map.of(
            "crashing",
            " is in a crash loop",
            "stuck",
            " has a stuck deployment",
            "unschedulable",
            " cannot be placed",
            "unhealthy",
            " is unhealthy");

    private final List<Problem> problems = new ArrayList<>();

    List<Problem> problems() {
        return problems;
    }

    /** Checks the document of {@code /moorage/v1/masters}. */
    ProblemFinder masters(List<MembershipApi.Master> masters) {
        var silent = masters.stream()
                .filter(master -> master.state().equals("SILENT"))
                .toList();
        int responding = masters.size() - silent.size();
        int quorum = masters.size() / 2 + 1;
        for (var master : silent) {
            var address = master.address();
            problems.add(new Problem(
                            responding <= quorum,
                            "master",
                            new Subject(Subject.Type.MASTER, address),
                            "Master %s is not responding".formatted(address),
                            "%d of %d masters respond, and the cluster needs %d."
                                    .formatted(responding, masters.size(), quorum),
                            master.silentMillis()
                                    .map(millis ->
                                            Instant.now().minusMillis(millis).truncatedTo(ChronoUnit.SECONDS)))
                    .alertedAs(Problem.CONNECTION));
        }
        return this;
    }

    ProblemFinder masterHosts(MasterProblems hosts, boolean operator) {
        problems.addAll(hosts.find(operator));
        return this;
    }

    /** {@code moor doctor} recognizes this problem by its type and subject. */
    ProblemFinder zooKeeper(Optional<String> problem) {
        problem.ifPresent(message -> problems.add(new Problem(
                false, "master", Subject.CLUSTER, "Clients may not find the leader in ZooKeeper", message)));
        return this;
    }

    /** The cause can name paths and buckets, so only operators see it. */
    ProblemFinder storage(Optional<String> problem, boolean operator) {
        problem.ifPresent(
                message -> problems.add(
                        new Problem(
                                false,
                                "storage",
                                Subject.CLUSTER,
                                "The store or the task history has a problem",
                                operator
                                        ? message
                                        : "Snapshots and uploads may fail, and logs stay on their agents. An operator can see the cause.")));
        return this;
    }

    ProblemFinder backups(Optional<String> cause, boolean operator) {
        BackupProblem.of(cause, operator).ifPresent(problems::add);
        return this;
    }

    /** The title is the same in every state, so that a certificate's problem is announced once. */
    ProblemFinder certificates(List<AutomaticCertificates.Trouble> troubles) {
        troubles.forEach(one -> problems.add(new Problem(
                one.certificate().state().equals("expiring"),
                "certificate",
                one.subject(),
                "Host name '%s' needs a new certificate"
                        .formatted(one.certificate().host()),
                one.certificate().message())));
        return this;
    }

    /** A disconnected agent has an alert of its own. */
    ProblemFinder volumes(List<NamedVolumeApi.NamedVolumeRow> volumes) {
        for (var volume : volumes) {
            var subject = new Subject(Subject.Type.VOLUME, volume.role() + "/" + volume.name());
            volume.problems()
                    .forEach(found -> problems.add(
                            new Problem(found.critical(), "volume", subject, found.title(), found.message())
                                    .alertedAs(found.kind().equals("unreachable") ? "" : found.kind())));
        }
        return this;
    }

    ProblemFinder plugins(List<PluginStatus> plugins) {
        for (var plugin : plugins) {
            var condition = switch (plugin.state()) {
                case FAILED -> "has failed";
                case UNRESPONSIVE -> "is not responding";
                case RESTARTING -> "is restarting";
                case ENDED -> "was torn down";
                case LOADING, STANDBY, RUNNING -> "";
            };
            if (!condition.isEmpty()) {
                problems.add(new Problem(
                                plugin.state() == PluginState.FAILED || plugin.state() == PluginState.UNRESPONSIVE,
                                "plugin",
                                new Subject(Subject.Type.PLUGIN, plugin.id()),
                                "Plugin '%s' %s"
                                        .formatted(plugin.id().isEmpty() ? plugin.source() : plugin.id(), condition),
                                plugin.reason(),
                                plugin.stops().stream().findFirst().map(PluginStatus.Stop::at))
                        .alertedAs("plugin " + (plugin.id().isEmpty() ? plugin.source() : "")));
            }
        }
        return this;
    }

    ProblemFinder ingresses(ProxyPolls polls, Viewer viewer) {
        if (viewer.seesAll()) {
            problems.addAll(new IngressProblems(polls, viewer.state().decided().tokens(), Instant.now()).find());
        }
        return this;
    }

    ProblemFinder clocks(ClockProblem clocks, Viewer viewer) {
        if (viewer.seesAll()) {
            clocks.find(id -> viewer.state()
                            .agent(id)
                            .map(agent -> agent.info().hostname())
                            .orElse(id.value()))
                    .ifPresent(problems::add);
        }
        return this;
    }

    ProblemFinder openServices(Viewer viewer, Optional<ServiceProtection> protection) {
        protection.ifPresent(setting -> problems.addAll(OpenServiceProblems.find(viewer, setting)));
        return this;
    }

    ProblemFinder cluster(Viewer viewer) {
        var state = viewer.state();
        if (state.decided().held()) {
            problems.add(new Problem(true, "restore", Subject.CLUSTER, "The cluster is on hold", RestoreHold.MESSAGE));
        }
        if (state.decided().agents().values().stream().allMatch(AdmittedAgent::gone)) {
            problems.add(new Problem(
                    false, "agent", Subject.CLUSTER, "The cluster has no agents", "Start one with 'moor agent'."));
        }
        state.decided().agents().values().forEach(agent -> agent(state, agent));
        state.agents().stream().filter(LiveAgent::connected).forEach(this::agentPlugins);
        state.agents().forEach(agent -> DiskProblems.of(agent).ifPresent(problems::add));
        state.agents().forEach(agent -> problems.addAll(LeftDataProblems.of(agent, viewer)));
        viewer.frameworks()
                .filter(framework -> framework.plugin().isEmpty()
                        && FrameworkRow.status(state, framework).equals("disconnected"))
                .forEach(this::disconnected);
        return this;
    }

    private void agent(ClusterState state, AdmittedAgent agent) {
        var status = AgentRow.status(state, agent);
        boolean unreachable = status.equals("unreachable");
        if (unreachable || status.equals("disconnected")) {
            problems.add(new Problem(
                            unreachable,
                            "agent",
                            new Subject(Subject.Type.AGENT, agent.id().value()),
                            "Agent '%s' is %s".formatted(agent.hostname(), status),
                            unreachable
                                    ? "Its tasks may still be running. If the host will not return, mark the agent gone."
                                    : "The master is waiting for the agent to reconnect.",
                            unreachable
                                    ? Optional.of(agent.since())
                                    : state.live().agent(agent).flatMap(LiveAgent::disconnectedAt))
                    .alertedAs(Problem.CONNECTION));
        }
    }

    private void agentPlugins(LiveAgent agent) {
        for (var plugin : agent.info().plugins()) {
            if (!plugin.loaded() || !plugin.reason().isEmpty()) {
                problems.add(new Problem(
                                !plugin.loaded(),
                                "plugin",
                                new Subject(Subject.Type.AGENT, agent.id().value()),
                                "Plugin '%s' %s on agent '%s'"
                                        .formatted(
                                                plugin.id(),
                                                plugin.loaded() ? "is unhealthy" : "has failed",
                                                agent.info().hostname()),
                                plugin.reason())
                        .alertedAs("plugin " + plugin.id()));
            }
        }
    }

    private void disconnected(DecidedFramework framework) {
        problems.add(new Problem(
                false,
                "framework",
                new Subject(Subject.Type.FRAMEWORK, framework.id().value()),
                "Framework '%s' is disconnected".formatted(framework.info().name()),
                framework
                        .failoverDeadline()
                        .map(at -> "Its tasks will be killed unless its scheduler reconnects by %s."
                                .formatted(at.truncatedTo(ChronoUnit.SECONDS)))
                        .orElse("Its scheduler has not reconnected.")));
    }

    ProblemFinder workloads(WorkloadIndex.Result workloads, UnaryOperator<WorkloadRow> explain, Instant now) {
        if (!workloads.unavailable().isEmpty()) {
            problems.add(new Problem(
                    false,
                    "plugin",
                    Subject.CLUSTER,
                    "Some workloads cannot be checked",
                    "No list was received for these kinds: %s.".formatted(String.join(", ", workloads.unavailable()))));
        }
        for (var row : workloads.rows()) {
            row.notifyError()
                    .ifPresent(error -> problems.add(new Problem(
                            false,
                            "notification",
                            row.subject(),
                            row.title() + " has an undelivered notification",
                            error)));
            var runs = new RunProblems(row, now);
            runs.fault().ifPresent(problems::add);
            runs.skipped().ifPresent(problems::add);
            runs.failed(explain).ifPresent(problems::add);
            var title = WORKLOAD_TITLES.get(row.status());
            boolean outage = row.isDownService() && !isStarting(row, now);
            if (title == null) {
                if (outage) {
                    problems.add(new Problem(
                                    true,
                                    "unhealthy",
                                    row.subject(),
                                    row.title() + " is down",
                                    ("No instance is ready. "
                                                    + explain.apply(row).message())
                                            .strip(),
                                    row.since())
                            .alertedAs(OUTAGE));
                }
                continue;
            }
            boolean critical = row.status().equals("crashing") || row.status().equals("stuck") || isDown(row);
            var problem = new Problem(
                    critical,
                    row.status(),
                    row.subject(),
                    row.title() + title,
                    explain.apply(row).message(),
                    row.since());
            // Workloads that do not belong to the operator have 'notify' for anything less than an outage.
            problems.add(outage || row.traits().privileged() ? problem.alertedAs(OUTAGE) : problem.notAlerted());
        }
        return this;
    }

    /** A job that waits for room is late, but a service without a ready instance is an outage. */
    private static boolean isDown(WorkloadRow row) {
        return row.isDownService()
                || (row.ready() == 0 && row.desired() > 0 && row.status().equals("unhealthy"));
    }

    private static boolean isStarting(WorkloadRow row, Instant now) {
        return row.details().has("deployment")
                && row.changedAt()
                        .filter(at -> Duration.between(at, now).abs().compareTo(START_TIME) < 0)
                        .isPresent();
    }
}

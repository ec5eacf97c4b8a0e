package io.moorage.server.agent;

import io.moorage.agent.daemon.AgentSettings;
import io.moorage.agent.daemon.HealthWatch;
import io.moorage.agent.runtime.health.CommandProbes;
import io.moorage.agent.runtime.health.HealthChecker;
import io.moorage.agent.runtime.health.HealthReport;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.Optional;

/** The runtime's checks as the agent wants them. */
final class ProbedHealth implements HealthWatch {
    private final HealthChecker checker;
    private volatile Optional<Listener> listener = Optional.empty();

    ProbedHealth(AgentSettings agent, CommandProbes commands) {
        checker = new HealthChecker(agent.ip(), agent.hostname(), commands, this::on);
    }

    private void on(HealthReport report) {
        listener.ifPresent(told -> tell(told, report));
    }

    private void tell(Listener told, HealthReport report) {
        var results = checker.results(report.containerId());
        switch (report) {
            case HealthReport.Healthy healthy -> told.on(healthy.containerId(), true, false, "", results);
            case HealthReport.Unhealthy sick ->
                told.on(sick.containerId(), false, sick.kill(), sick.sentence(), results);
            case HealthReport.Found found -> told.found(found.containerId(), found.status());
        }
    }

    @Override
    public void begin(Listener told) {
        listener = Optional.of(told);
    }

    @Override
    public void watch(ContainerConfig config, String ip, long pid, boolean healthy, Optional<CheckStatus> check) {
        checker.watch(config, ip, pid, healthy, check);
    }

    @Override
    public void unwatch(ContainerId containerId) {
        checker.forget(containerId);
    }

    @Override
    public void suspend(ContainerId containerId, boolean suspended) {
        checker.suspend(containerId, suspended);
    }

    @Override
    public void close() {
        checker.close();
    }
}

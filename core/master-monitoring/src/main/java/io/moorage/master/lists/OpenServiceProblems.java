package io.moorage.master.lists;

import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import java.util.List;

/** Finds the roles whose services should be protected, but already ran on an agent that cannot do so. */
final class OpenServiceProblems {
    private OpenServiceProblems() {}

    /** Visits only the tasks of such agents. */
    static List<Problem> find(Viewer viewer, ServiceProtection protection) {
        return viewer.state().agents().stream()
                .filter(agent -> !agent.info().filtersPorts())
                .flatMap(agent -> agent.tasks().values().stream()
                        .filter(task -> protection.protects(task.role()) && isVisibleService(viewer, task))
                        .map(LiveTask::role)
                        .distinct()
                        .map(role -> problem(agent, role)))
                .toList();
    }

    private static boolean isVisibleService(Viewer viewer, LiveTask task) {
        var framework = task.key().frameworkId();
        return !task.latest().terminal()
                && viewer.seesTasks(framework, task.role())
                && viewer.state()
                        .decided()
                        .framework(framework)
                        .filter(known -> ServiceAddresses.publishedBy(known.info()))
                        .isPresent();
    }

    private static Problem problem(LiveAgent agent, Role role) {
        return new Problem(
                true,
                "agent",
                new Subject(Subject.Type.AGENT, agent.id().value()),
                "Services of role '%s' may be open to everyone on agent '%s'"
                        .formatted(role.value(), agent.info().hostname()),
                "The agent has no working firewall, so it cannot enforce 'protect_services'. Move the services with 'moor restart', or install nftables there and restart the agent as root.");
    }
}

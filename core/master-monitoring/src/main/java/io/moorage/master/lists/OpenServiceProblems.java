package io.moorage.master.lists;

import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.notice.Subject;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.taskindex.AgentTasks;
import java.util.List;

/** Finds the roles whose services should be protected, but already ran on an agent that cannot do so. */
final class OpenServiceProblems {
    private OpenServiceProblems() {}

    static List<Problem> find(Viewer viewer, ServiceProtection protection) {
        return viewer.state().agents().stream()
                .filter(agent -> !agent.info().filtersPorts())
                .flatMap(agent -> AgentTasks.of(agent).groups().stream()
                        .filter(group -> protection.protects(group.role()) && isVisibleService(viewer, group))
                        .map(AgentTasks.Group::role)
                        .distinct()
                        .map(role -> problem(agent, role)))
                .toList();
    }

    private static boolean isVisibleService(Viewer viewer, AgentTasks.Group group) {
        var framework = group.frameworkId();
        return group.tasks().stream().anyMatch(task -> !task.latest().terminal())
                && viewer.seesTasks(framework, group.role())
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

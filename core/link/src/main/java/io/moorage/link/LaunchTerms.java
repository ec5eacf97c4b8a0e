package io.moorage.link;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.Role;
import io.moorage.api.format.Compatible;
import io.moorage.api.tenancy.HostGrants;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What an agent keeps of a task's framework, for as long as it has the task.
 *
 * @param role in which the framework holds the task's resources; absent when a master has not said it
 * @param killingState whether the framework is told that a kill has begun: it has the capability TASK_KILLING_STATE
 * @param framework who it is, for people who ask the agent; without offer terms or long labels. Absent when a
 *     master has not said it
 * @param startingState whether TASK_STARTING always precedes TASK_RUNNING, as Mesos frameworks expect
 * @param grants present if the tasks are a team's, which get nothing else of the host
 */
public record LaunchTerms(
        Optional<Role> role,
        boolean killingState,
        Optional<FrameworkInfo> framework,
        Boolean startingState,

        @Compatible("An older agent enforces none of these limits.")
        Optional<HostGrants> grants) {

    /** Of a launch by a master that did not state them. */
    public static final LaunchTerms UNSTATED =
            new LaunchTerms(Optional.empty(), false, Optional.empty(), false, Optional.empty());

    /** Labels are sent and journalled with every launch. */
    private static final int LABEL_CHARS_MAX = 4_096;

    public LaunchTerms {
        // Journals can lack these fields.
        startingState = Boolean.TRUE.equals(startingState);
        framework = framework == null ? Optional.empty() : framework;
        grants = grants == null ? Optional.empty() : grants;
    }

    /** Those of a task that the framework launches in that role. */
    public static LaunchTerms of(Role role, FrameworkInfo framework) {
        return new LaunchTerms(
                Optional.of(role),
                framework.capabilities().contains(FrameworkCapability.TASK_KILLING_STATE),
                Optional.of(brief(framework)),
                false,
                Optional.empty());
    }

    public LaunchTerms withStartingState(boolean reported) {
        return new LaunchTerms(role, killingState, framework, reported, grants);
    }

    public LaunchTerms withGrants(Optional<HostGrants> granted) {
        return new LaunchTerms(role, killingState, framework, startingState, granted);
    }

    /** Most say nothing that may be long, and then nothing is copied for each launch. */
    private static FrameworkInfo brief(FrameworkInfo framework) {
        var brief = framework.offerTerms().isEmpty() ? framework : framework.with(Map.of());
        int labelChars = framework.profile().labels().entrySet().stream()
                .mapToInt(label -> label.getKey().length() + label.getValue().length())
                .sum();
        return labelChars <= LABEL_CHARS_MAX
                ? brief
                : brief.with(new FrameworkProfile(framework.profile().checkpoint(), new TreeMap<>()));
    }
}

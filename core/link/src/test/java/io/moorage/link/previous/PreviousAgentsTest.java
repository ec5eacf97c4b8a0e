package io.moorage.link.previous;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.ImageSettings;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.task.SettingVariables;
import io.moorage.link.Capabilities;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PreviousAgentsTest {
    private static final ImageSettings IMAGE = new ImageSettings(
            true,
            true,
            List.of("/a", "/b"),
            List.of("/c"),
            new TreeMap<>(Map.of("db", "/shop/db", "kv", "/shop/redis")),
            Optional.of("/shop/"));
    private static final TaskSettings SETTINGS =
            TaskSettings.of(IMAGE, false).withStop(true, Optional.of(Duration.ofSeconds(30)));

    /** As release 0.5 spells them. */
    private static final Map<String, String> VARIABLES = Map.of(
            "A", "b",
            "MOORAGE_USE_STOP_SIGNAL", "true",
            "MOORAGE_INTERNAL_NETWORK", "true",
            "MOORAGE_CREATE_DIRECTORIES", "/a:/b",
            "MOORAGE_EMPTY_VOLUMES", "/c",
            "MOORAGE_SERVICE_ALIASES", "db=/shop/db,kv=/shop/redis",
            "MOORAGE_HIDDEN_SERVICES", "/shop/",
            "MOORAGE_KILL_LEFTOVERS", "true",
            "MOORAGE_SHUTDOWN_SECONDS", "30");

    private final ToAgent.Launch launch = new ToAgent.Launch(
            new FrameworkId("f"),
            1,
            List.of(TaskInfo.builder(new TaskId("t"), new AgentId("a"))
                    .command(CommandInfo.shell("run", Map.of("A", "b")))
                    .settings(SETTINGS)
                    .build()),
            LaunchTerms.UNSTATED,
            List.of());

    @Test
    void shouldSendVariablesOnlyToAnAgentOfThePreviousRelease() {
        var older = (ToAgent.Launch) PreviousAgents.adapt(launch, PreviousRelease.advertisedByAgent(Set.of()));

        assertThat(older.tasks().getFirst().command().environment()).isEqualTo(VARIABLES);
        assertThat(PreviousAgents.adapt(launch, Capabilities.AGENT)).isEqualTo(launch);
    }

    @Test
    void shouldKeepTheSettingsOfSuchATaskWhenItsAgentIsUpgraded() {
        assertThat(SettingVariables.read(Optional.empty(), name -> VARIABLES.getOrDefault(name, "")))
                .isEqualTo(SETTINGS);
    }
}

package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerId;
import io.moorage.api.UnitPolicy;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.resource.ResourceUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contracts accept correct extensions and name the rule that a faulty one breaks. */
class AgentContractsTest {
    @TempDir
    private Path directory;

    /** A correct isolator and resource type. */
    public static class Correct implements Isolator, ResourceType {
        private final Set<ContainerId> known = ConcurrentHashMap.newKeySet();

        @Override
        public String name() {
            return "seats";
        }

        @Override
        public List<ResourceUnit> units(HostFacts host) {
            return List.of(ResourceUnit.healthy("a"), ResourceUnit.healthy("b"));
        }

        @Override
        public void recover(List<ContainerConfig> running) {
            running.forEach(config -> known.add(config.containerId()));
        }

        @Override
        public Preparation prepare(Launch launch) {
            known.add(launch.config().containerId());
            return launch.unchanged();
        }

        @Override
        public Map<String, Number> usage(ContainerId id) {
            return known.contains(id) ? Map.of("seats", 1) : Map.of();
        }

        @Override
        public void cleanup(ContainerId id) {
            known.remove(id);
        }
    }

    @Nested
    class CorrectIsolator extends IsolatorContract {
        @Override
        protected Isolator create() {
            return new Correct();
        }
    }

    @Nested
    class CorrectResourceType extends ResourceTypeContract {
        @Override
        protected ResourceType create() {
            return new Correct();
        }
    }

    private IsolatorContract isolator(Supplier<Isolator> faulty) {
        IsolatorContract contract = new IsolatorContract() {
            @Override
            protected Isolator create() {
                return faulty.get();
            }
        };
        contract.useDirectory(directory);
        return contract;
    }

    private ResourceTypeContract type(Supplier<ResourceType> faulty) {
        ResourceTypeContract contract = new ResourceTypeContract() {
            @Override
            protected ResourceType create() {
                return faulty.get();
            }
        };
        contract.useDirectory(directory);
        return contract;
    }

    @Test
    void shouldTellAPrivateMountFromAnOpenOne() throws IOException {
        var contract = isolator(Correct::new);
        var launch = contract.launch(TaskRuntime.DOCKER);
        var scratch = Files.createDirectories(directory.resolve("parent/scratch"));
        var mounted = launch.unchanged().withMount(new Mount(scratch.toString(), "/scratch", false));

        Files.setAttribute(scratch, "unix:mode", 0777);
        assertThatThrownBy(() -> contract.assertPrivateMounts(launch, mounted)).hasMessageContaining("Not everyone");
        Files.setAttribute(scratch, "unix:mode", 0700);
        Files.setAttribute(scratch.getParent(), "unix:mode", 0711);
        assertThatThrownBy(() -> contract.assertPrivateMounts(launch, mounted)).hasMessageContaining("mode 700");
        Files.setAttribute(scratch.getParent(), "unix:mode", 0700);
        contract.assertPrivateMounts(launch, mounted);
    }

    @Test
    void shouldRejectAnExecPrefixInDocker() {
        var contract = isolator(() -> new Correct() {
            @Override
            public Preparation prepare(Launch launch) {
                return launch.unchanged().withExecPrefix(List.of("nice"));
            }
        });

        assertThatThrownBy(contract::shouldTakeATaskThroughItsLifeCycleInEachRuntime)
                .hasMessageContaining("exec prefix");
        assertThatThrownBy(contract::shouldBeInstantiableByAnAgent).hasMessageContaining("must be public");
    }

    @Test
    void shouldRejectMissingRecoveryAndCleanup() {
        var contract = isolator(() -> new Correct() {
            @Override
            public void recover(List<ContainerConfig> running) {}

            @Override
            public void cleanup(ContainerId id) {}
        });

        assertThatThrownBy(contract::shouldRecoverRunningContainersAndReleaseTheOthers)
                .hasMessageContaining("must resume");
        assertThatThrownBy(contract::shouldTolerateRepeatedCalls).hasMessageContaining("must release");
    }

    @Test
    void shouldRejectUnstableDevicesAndAUnitThatCannotBeShared() {
        var contract = type(() -> new Correct() {
            private final Set<String> bound = new HashSet<>();

            @Override
            public UnitPolicy unitPolicy() {
                return UnitPolicy.SHARED;
            }

            @Override
            public List<ResourceUnit> units(HostFacts host) {
                return List.of(ResourceUnit.healthy("a").on(UUID.randomUUID().toString()));
            }

            @Override
            public Preparation bind(Launch launch, List<String> units) {
                if (!bound.addAll(units)) {
                    throw new IllegalStateException("The unit is in use.");
                }
                return launch.unchanged();
            }
        });

        assertThatThrownBy(contract::shouldKeepItsPolicyAndDevicesAfterARestart)
                .hasMessageContaining("Devices must be stable");
        assertThatThrownBy(contract::shouldBindASharedUnitToSeveralTasks).hasMessageContaining("in use");
    }

    @Test
    void shouldRejectUnstableUnitsForeignChoicesAndLooserLimits() {
        var contract = type(() -> new Correct() {
            @Override
            public List<ResourceUnit> units(HostFacts host) {
                return List.of(ResourceUnit.healthy(UUID.randomUUID().toString()));
            }

            @Override
            public List<String> choose(List<String> free, int count, ContainerConfig config) {
                return List.of("taken");
            }

            @Override
            public Preparation bind(Launch launch, List<String> units) {
                return Preparation.Isolation.none(Limits.NONE);
            }
        });

        assertThatThrownBy(contract::shouldDetectTheSameUnitsAfterARestart).hasMessageContaining("must be stable");
        assertThatThrownBy(contract::shouldChooseTheRequestedNumberOfFreeUnits).hasMessageContaining("distinct units");
        assertThatThrownBy(contract::shouldBindInEachRuntimeAndStillReportUnitsInUse)
                .hasMessageContaining("tightened");
    }
}

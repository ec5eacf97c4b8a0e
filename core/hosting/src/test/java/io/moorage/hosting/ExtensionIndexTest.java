package io.moorage.hosting;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ExtensionIndexTest {
    public static final class Uncalled implements Isolator {
        @Override
        public String name() {
            return "uncalled";
        }

        public Preparation prepare(ContainerConfig config, Limits limits) {
            return new Preparation.Refused("No task may run.");
        }
    }

    @Test
    void shouldRefuseAnIsolatorWhosePrepareWouldNeverBeCalled() {
        var index =
                new ExtensionIndex(Set.of(Uncalled.class.getName()), getClass().getClassLoader());

        assertThatThrownBy(() -> index.create(ExtensionKind.AGENT, Map.of()))
                .hasMessageContaining("Implement prepare(Launch)");
    }
}

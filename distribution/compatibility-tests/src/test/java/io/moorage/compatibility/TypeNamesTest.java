package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.format.TypeName;
import io.moorage.link.RecordGraph;
import org.junit.jupiter.api.Test;

class TypeNamesTest {
    @Test
    void shouldGiveEverySerializedSubtypeAnExplicitUniqueName() {
        var families = Formats.all().stream()
                .filter(format -> format.encoding().reflective())
                .flatMap(format -> RecordGraph.reachable(format.type(), element -> true).stream())
                .filter(element -> element instanceof Class<?> type && type.isInterface() && type.isSealed())
                .distinct()
                .toList();

        assertThat(families).isNotEmpty().allSatisfy(family -> {
            var subtypes = RecordGraph.reachable(family, Class.class::isInstance);
            subtypes.removeIf(subtype -> ((Class<?>) subtype).isInterface());
            assertThat(subtypes)
                    .filteredOn(subtype -> !subtype.isAnnotationPresent(TypeName.class))
                    .as("Records without @TypeName; see docs/operate/upgrades.md")
                    .isEmpty();
            assertThat(subtypes)
                    .map(subtype -> subtype.getAnnotation(TypeName.class).value())
                    .doesNotHaveDuplicates();
        });
    }
}

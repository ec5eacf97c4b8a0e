package io.moorage.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SortedArrayMapTest {
    @Test
    void shouldBeTheMapThatItWasMadeOf() {
        var random = new Random(1);
        for (int size = 0; size < 40; size++) {
            // given
            var map = new TreeMap<String, String>();
            for (int i = 0; i < size; i++) {
                map.put("k" + random.nextInt(100), "v" + i);
            }

            // when
            var texts = SortedArrayMap.copyOf(map);

            // then
            assertThat(texts).isEqualTo(map).hasSameHashCodeAs(map).hasToString(map.toString());
            assertThat(map).isEqualTo(texts);
            assertThat(texts.keySet()).containsExactlyElementsOf(map.keySet());
            for (int i = 0; i < 100; i++) {
                assertThat(texts.get("k" + i)).isEqualTo(map.get("k" + i));
                assertThat(texts.containsKey("k" + i)).isEqualTo(map.containsKey("k" + i));
            }
            assertThat(texts.subMap("k2", "k5")).isEqualTo(map.subMap("k2", "k5"));
            if (size > 0) {
                assertThat(texts.firstKey()).isEqualTo(map.firstKey());
                assertThat(texts.lastKey()).isEqualTo(map.lastKey());
            }
        }
    }

    @Test
    void shouldNotChange() {
        // given
        var map = new TreeMap<>(Map.of("a", "b"));
        var texts = SortedArrayMap.copyOf(map);

        // when
        map.put("a", "c");

        // then
        assertThat(texts).containsEntry("a", "b");
        assertThat(SortedArrayMap.copyOf(texts)).isSameAs(texts);
        assertThatThrownBy(() -> texts.put("d", "e")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> SortedArrayMap.copyOf(Map.of()).firstKey()).isInstanceOf(NoSuchElementException.class);
    }
}

package io.moorage.api.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnVolumesTest {
    private static final List<String> IDS = List.of(
            "shop",
            "shop/db",
            "shop-db",
            "shop.db",
            "shop--db",
            "shop/db/data",
            "a".repeat(48),
            "a".repeat(179),
            "a".repeat(180));
    private static final List<String> PATHS = List.of(
            "data",
            "/data",
            "db--data",
            "data-1",
            "/db/data",
            "/db_data",
            "db_data",
            "/db.data",
            "dä ta",
            "dö ta",
            "..a",
            "x".repeat(46),
            "/" + "x".repeat(46),
            "x".repeat(200),
            "x".repeat(201));

    @Test
    void shouldKeepTheNamesThatStoredDataHas() {
        assertThat(new OwnVolumes("/shop/db").name("data")).isEqualTo("shop.db--data");
        assertThat(new OwnVolumes("db").name("/var/lib/db")).isEqualTo("db__var_lib_db");
        assertThat(new OwnVolumes("shop.db").name("/srv/my_db")).isEqualTo("shop.db_61b8500e57b5--my.db..db43a9256d93");
    }

    @Test
    void shouldGiveEachWorkloadAndPathAValidNameOfItsOwn() {
        var names = new ArrayList<String>();
        for (var id : IDS) {
            for (var path : PATHS) {
                var name = new OwnVolumes(id).name(path);
                names.add(name + "-1");
                names.add(name + "-999");
                assertThat(IDS.stream().filter(other -> new OwnVolumes(other).includes(name)))
                        .containsExactly(id);
            }
        }

        assertThat(names).doesNotHaveDuplicates().allMatch(VolumeMount::isName);
    }
}

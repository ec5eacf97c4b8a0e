package io.moorage.master.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.codec.text.InvalidTextException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GroupMappingTest {
    private static final String FILE = """
            {"groups": {"ops": {"operator": true}, "audit": {"read_only": true}, "red": {"roles": ["red"]},
              "blue": {"roles": ["blue", "red"], "read_only": false}, "guest": {"roles": ["green"], "read_only": true}}}""";

    private static String rights(String... groups) {
        return GroupMapping.parse(FILE)
                .rightsOf(List.of(groups))
                .map(rights ->
                        rights.roles().stream().map(Role::value).toList() + (rights.readOnly() ? " read" : " write"))
                .orElse("none");
    }

    @Test
    void shouldCombineGroupsWithoutExceedingAnyOfThem() {
        assertThat(rights("other", "OPS")).isEqualTo("none");
        assertThat(rights("red", "blue", "other")).isEqualTo("[blue, red] write");
        assertThat(rights("red", "ops")).isEqualTo("[] write");
        assertThat(rights("red", "audit", "guest")).isEqualTo("[red] write");
        assertThat(rights("guest")).isEqualTo("[green] read");
        assertThat(rights("guest", "audit")).isEqualTo("[] read");
    }

    @Test
    void shouldRejectAnEntryThatIsAmbiguous() {
        for (var entry : List.of(
                "{}",
                "true",
                "[]",
                "{'roles':[]}",
                "{'role':['red']}",
                "{'roles':'red'}",
                "{'roles':['a b']}",
                "{'operator':false}",
                "{'operator':'true'}",
                "{'operator':true,'roles':['red']}",
                "{'read_only':false}",
                "{'read_only':true,'roles':[]}",
                "{'roles':['red'],'readonly':true}")) {
            assertThatThrownBy(() -> GroupMapping.parse(
                            "{'groups':{\n'g':%s}}".formatted(entry).replace('\'', '"')))
                    .as(entry)
                    .isInstanceOf(InvalidTextException.class)
                    .hasMessageContainingAll("2", "group 'g'");
        }
        assertThatThrownBy(() -> GroupMapping.parse(FILE.replace("\"audit\"", "\"ops\"")))
                .hasMessageContaining("ops");
    }

    @Test
    void shouldNeverMakeAnOperatorOutOfATypo() {
        var random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 500; i++) {
            int at = random.nextInt(FILE.length());
            var text =
                    FILE.substring(0, at) + (char) (' ' + random.nextInt(95)) + FILE.substring(at + random.nextInt(2));
            try {
                assertThat(GroupMapping.parse(text).groups().values())
                        .as(text)
                        .filteredOn(rights -> rights.roles().isEmpty() && !rights.readOnly())
                        .hasSize(1);
                accepted++;
            } catch (InvalidTextException rejected) {
                assertThat(rejected.getMessage()).isNotBlank();
            }
        }
        assertThat(accepted).isPositive();
    }
}

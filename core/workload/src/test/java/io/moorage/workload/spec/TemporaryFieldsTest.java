package io.moorage.workload.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.workload.format.FieldTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemporaryFieldsTest {
    private static final FieldTable TABLE = new FieldTable("crew", TaskFields.ALL);
    private static final String BUNDLE = BundleManifest.idOf("1".repeat(64));

    @Test
    void shouldFetchAnUploadAndWriteTheVolumesAsTheyWereGiven() {
        var given = TABLE.begin("a").put("image", "i").put("workdir", BUNDLE);
        add(given, "/app", "upload=BUNDLE");
        add(given, "/etc/main.conf", "upload=BUNDLE file=content");
        add(given, "/app/lib", "temporary=image");
        add(given, "/run", "temporary=memory options=size=1m,exec");

        var spec = read(given);
        var written = TABLE.begin("a");
        TaskFields.write(written, spec, lost -> {});

        assertThat(spec.fetch()).hasSize(3).doesNotHaveDuplicates();
        assertThat(written.has("fetch")).isFalse();
        assertThat(TABLE.shorten(TABLE.read(written).json()).get("volumes")).isEqualTo(given.get("volumes"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | /a    | temporary=empty               | Needs an image
            true  | a     | temporary=empty               | an absolute path
            true  | /a/.. | temporary=empty               | an absolute path
            true  | /a    | upload=./src                  | ID of an uploaded bundle
            true  | /a    | upload=BUNDLE host=/srv       | another source
            true  | /a    | upload=BUNDLE file=../x       | without a directory
            true  | /a    | file=x                        | Needs 'upload'
            true  | /a    | temporary=empty options=exec  | temporary: memory
            true  | /a    | temporary=memory options=suid | options of a tmpfs
            """)
    void shouldRejectWithTheCause(boolean image, String path, String fields, String message) {
        var given = TABLE.begin("a").put(image ? "image" : "command", "i");
        add(given, path, fields);

        assertThatThrownBy(() -> read(given)).hasMessageContaining(message);
    }

    private static void add(ObjectNode definition, String path, String fields) {
        var volume = definition.withObjectProperty("volumes").putObject(path);
        List.of(fields.replace("BUNDLE", BUNDLE).split(" ", -1))
                .forEach(field -> volume.put(field.split("=", 2)[0], field.split("=", 2)[1]));
    }

    private static TaskSpec read(ObjectNode definition) {
        var values = TABLE.read(definition);
        var spec = TaskFields.read(values, name -> false);
        values.requireValid();
        return spec;
    }
}

package io.moorage.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renames what a class uses, as if it had been compiled against another version of the API. */
class ApiLinkageTest {
    @TempDir
    private Path folder;

    static final class Sample implements SchedulerFactory, Scheduler {
        @Override
        public SchedulerDescription describe() {
            throw new IllegalStateException(
                    List.of(new TaskId("a").value(), Role.DEFAULT.hashCode()).toString());
        }

        @Override
        public Scheduler create(Start start) {
            warmUp(start);
            return this;
        }

        @Override
        public Batch on(Delivery delivery) {
            return Batch.NOTHING;
        }
    }

    private void write(String from, String to) throws IOException {
        try (var in = Objects.requireNonNull(Sample.class.getResourceAsStream("ApiLinkageTest$Sample.class"))) {
            var code = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            Files.writeString(folder.resolve("Sample.class"), code.replace(from, to), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void shouldAcceptInheritedAndDeclaredMembers() throws Exception {
        write("value", "value");

        assertThat(ApiLinkage.problems(folder)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TaskId   | TaskNo   | class io.moorage.api.TaskNo is missing
            value    | valuf    | method String io.moorage.api.TaskId.valuf() is missing
            NOTHING  | NOTHINH  | field Batch io.moorage.api.scheduler.Batch.NOTHINH is missing
            warmUp   | warmUq   | method void io.moorage.api.scheduler.SchedulerFactory.warmUq(Start) is missing
            String;)V | Strinh;)V | constructor io.moorage.api.TaskId(Strinh) is missing
            describe | describf | io.moorage.hosting.ApiLinkageTest$Sample does not implement method SchedulerDescription io.moorage.api.scheduler.SchedulerFactory.describe()
            """)
    void shouldNameWhatIsMissing(String from, String to, String problem) throws Exception {
        write(from, to);

        assertThat(ApiLinkage.problems(folder)).containsExactly(problem);
    }
}

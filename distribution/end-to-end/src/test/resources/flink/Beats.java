import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.apache.flink.api.common.functions.FilterFunction;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Appends the ID of its attempt, the time and a number to a file, twenty times a second. */
public class Beats implements FilterFunction<Long> {
    private final String file;
    private transient UUID attempt;

    Beats(String file) {
        this.file = file;
    }

    @Override
    public boolean filter(Long number) throws Exception {
        attempt = attempt == null ? UUID.randomUUID() : attempt;
        var line = attempt + " " + System.currentTimeMillis() + " " + number + "\n";
        Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Thread.sleep(50);
        return false;
    }

    public static void main(String[] arguments) throws Exception {
        var environment = StreamExecutionEnvironment.getExecutionEnvironment().setParallelism(1);
        environment.fromSequence(1, Long.MAX_VALUE / 2).filter(new Beats(arguments[0])).print();
        environment.executeAsync();
    }
}

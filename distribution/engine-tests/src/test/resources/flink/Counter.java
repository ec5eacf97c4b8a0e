import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Counts in keyed state, and appends its version and each count to a file. Usage: {@code Counter FILE VERSION OPERATOR_ID}. */
public class Counter {
    public static void main(String[] arguments) throws Exception {
        var file = arguments[0];
        var version = arguments[1];
        if (version.equals("exits")) {
            System.exit(3);
        }
        var environment = StreamExecutionEnvironment.getExecutionEnvironment();
        environment
                .fromSequence(1, version.equals("short") ? 5 : Long.MAX_VALUE / 2)
                .uid("source")
                .setParallelism(1)
                .map(number -> {
                    Thread.sleep(50);
                    return 1L;
                })
                .setParallelism(1)
                .keyBy(one -> one, Types.LONG)
                .reduce(Long::sum)
                .uid(arguments[2])
                .filter(count -> {
                    if (version.equals("crashes")) {
                        throw new IllegalStateException("a broken version");
                    }
                    Files.writeString(
                            Path.of(file), version + " " + count + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                    return false;
                })
                .print();
        environment.execute();
    }
}

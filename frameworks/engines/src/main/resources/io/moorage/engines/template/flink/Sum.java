import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** A job that adds the numbers from 1 to 100,000. */
public class Sum {
    public static void main(String[] arguments) throws Exception {
        var numbers = StreamExecutionEnvironment.getExecutionEnvironment()
                .fromSequence(1, 100_000)
                .setParallelism(1)
                .executeAndCollect("Sum", 100_000);
        System.out.println("sum=" + numbers.stream().mapToLong(Long::longValue).sum());
    }
}

import java.io.File;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A Flink stream that adds the numbers from 1 to COUNT in keyed state. Usage: {@code RunningSum COUNT [FILE]}. The
 * stream is slow while FILE exists on the agents, which leaves time to scale the cluster or kill a task.
 */
public class RunningSum {
    private static final int KEYS = 16;

    public static void main(String[] arguments) throws Exception {
        long count = Long.parseLong(arguments[0]);
        var brake = arguments.length > 1 ? new File(arguments[1]) : null;
        var sums = StreamExecutionEnvironment.getExecutionEnvironment()
                .fromSequence(1, count)
                .setParallelism(1)
                .map(number -> {
                    if (brake != null && brake.exists()) {
                        Thread.sleep(20);
                    }
                    return Tuple2.of(number, number);
                })
                .returns(Types.TUPLE(Types.LONG, Types.LONG))
                .setParallelism(1)
                .keyBy(pair -> pair.f0 % KEYS, Types.LONG)
                .reduce((sum, next) -> Tuple2.of(next.f0, sum.f1 + next.f1))
                .filter(sum -> sum.f0 > count - KEYS)
                .executeAndCollect("RunningSum", KEYS + 1);
        System.out.println("sum=" + sums.stream().mapToLong(sum -> sum.f1).sum());
    }
}

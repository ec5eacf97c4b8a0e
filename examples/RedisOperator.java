package demo;

import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Operator;
import io.moorage.workload.operator.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.pf4j.Extension;

/**
 * Redis with one primary and replicas, on agents that have redis-server. Every node starts read-only and syncs each write to
 * its volume. Only the node in the status becomes writable and gets the service name, so no acknowledged write is lost. For
 * the same reason, a primary that crashes or is cut off is awaited, and not replaced. See docs/extend/operators.md.
 */
@Extension
public final class RedisOperator extends Operator<RedisOperator.Redis, RedisOperator.Status> {
    public record Redis(
            @FieldInfo(value = "The number of nodes.", byDefault = "2", min = 1, max = 9) int instances,
            @FieldInfo(value = "The memory of each node.", byDefault = "256MiB", size = true) String mem,
            @FieldInfo(value = "The size of each node's volume.", byDefault = "1GiB", size = true) String size,
            @FieldInfo("The secret with the password. Without it, Redis accepts only local clients.")
                    Optional<String> password) {}

    /** The indexes of the primary and, during a switchover, of its successor. */
    public record Status(int primary, Optional<Integer> successor) {}

    private static final String SWITCHOVER = "switchover";
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final String SERVER = """
            exec redis-server - <<END
            port $PORT
            dir data
            appendonly yes
            appendfsync always
            repl-diskless-sync-delay 0
            requirepass "$REDISCLI_AUTH"
            masterauth "$REDISCLI_AUTH"
            replicaof 127.0.0.1 0
            END""";
    private static final String LEAD = "r replicaof no one; r role | grep -qx master";
    /** Clients that are still connected to a former primary must reconnect. */
    private static final String FOLLOW = "r config set replica-announce-ip $3; r replicaof $1 $2;"
            + " r client kill type normal; r role | grep -qx connected";
    /** Redis holds back writes until the successor has all, and then swaps the roles. Repeating it does no harm. */
    private static final String HAND_OVER = "r failover to $1 $2 timeout 5000; for i in $(seq 200); do"
            + " r info replication | grep -q :no-failover && break; sleep 0.05; done; r failover abort;"
            + " r role | head -n 3 | xargs | grep -qx \"slave $1 $2\"";

    public RedisOperator() {
        super("redis", Redis.class, new Status(0, Optional.empty()));
    }

    @Override
    protected List<Action> actions() {
        return List.of(action(SWITCHOVER, "Make a replica the primary."));
    }

    @Override
    protected Status reconcile(Redis redis, Status status, Context context) {
        // A primary with a high index must hand over before its node is removed.
        int count = Math.max(redis.instances(), Math.max(status.primary(), status.successor().orElse(0)) + 1);
        var nodes = context.child("service", context.id() + "/node", Map.of(
                "command", SERVER,
                "instances", count,
                "mem", redis.mem(),
                "port", "auto",
                "volumes", Map.of("data", Map.of("name", context.id().replace('/', '.'), "size", redis.size(), "perInstance", true)),
                "env", redis.password().map(name -> Map.of("REDISCLI_AUTH", Map.of("secret", name))).orElse(Map.of()),
                "constraints", List.of(List.of("hostname", "UNIQUE"))));
        var primary = nodes.instance(status.primary()).filter(ChildInstance::ready);
        context.publish("", 6379, primary.stream().toList());
        context.note("The primary is node %d.".formatted(status.primary()));
        if (primary.isEmpty()) {
            context.state(Workload.State.STARTING, "Waiting for node %d.".formatted(status.primary()));
            return new Status(status.primary(), Optional.empty());
        }
        if (status.successor().isPresent()) {
            return handOver(primary.get(), nodes.instance(status.successor().get()), status, context);
        }
        boolean leads = succeeded(context.probe(primary.get(), EVERY, script(LEAD)));
        var replicas = nodes.instances().stream()
                .filter(node -> node.ready() && !node.equals(primary.get()))
                .filter(node -> succeeded(context.probe(
                        node, EVERY, script(FOLLOW, primary.get().host(), primary.get().port(), node.host()))))
                .toList();
        if (!leads || replicas.size() < redis.instances() - 1) {
            context.state(Workload.State.STARTING, "%d replicas are in sync.".formatted(replicas.size()));
        }
        boolean leaving = primary.get().stop().isPresent() || status.primary() >= redis.instances();
        var successor = replicas.stream()
                .filter(node -> leads && node.stop().isEmpty() && (leaving || context.requested(SWITCHOVER).isPresent()))
                .flatMap(node -> node.index().stream())
                .filter(index -> index < redis.instances())
                .findFirst();
        if (redis.instances() == 1) {
            context.report(SWITCHOVER, Action.Result.failed("There is no replica. Raise 'instances'."));
        }
        return new Status(status.primary(), successor);
    }

    private static Status handOver(ChildInstance from, Optional<ChildInstance> to, Status status, Context context) {
        context.state(Workload.State.STARTING, "Switching over.");
        var outcome = to.flatMap(node -> context.run(from, script(HAND_OVER, node.host(), node.port())));
        if (to.isPresent() && outcome.isEmpty()) {
            return status;
        }
        int primary = succeeded(outcome) ? status.successor().orElseThrow() : status.primary();
        var message = "The primary is node %d.".formatted(primary);
        context.report(SWITCHOVER, succeeded(outcome) ? Action.Result.done(message) : Action.Result.failed(message));
        return new Status(primary, Optional.empty());
    }

    /** Replicas stop one at a time. The primary stops only as a replica, unless it is the only node. */
    @Override
    protected List<ChildInstance> allowStops(List<ChildInstance> waiting, Status status, Context context) {
        var nodes = context.children().getFirst();
        boolean alone = nodes.definition().path("instances").asInt() == 1;
        return waiting.stream()
                .filter(node -> status.successor().isEmpty())
                .filter(node -> alone || !node.index().equals(Optional.of(status.primary())))
                .filter(node -> nodes.instances().stream().allMatch(other -> other.ready() || other.equals(node)))
                .limit(1)
                .toList();
    }

    private static boolean succeeded(Optional<Outcome> outcome) {
        return outcome.filter(Outcome::succeeded).isPresent();
    }

    /** Returns a shell script with its arguments, in which {@code r} sends a command to the local node. */
    private static String[] script(String text, Object... arguments) {
        var start = List.of("sh", "-c", "r() { redis-cli -p $PORT \"$@\"; }; " + text, "sh");
        return Stream.concat(start.stream(), Stream.of(arguments).map(String::valueOf)).toArray(String[]::new);
    }
}

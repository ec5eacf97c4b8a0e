import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.net.NetworkTopology;
import org.apache.hadoop.net.NodeBase;
import org.apache.hadoop.yarn.api.records.ApplicationAttemptId;
import org.apache.hadoop.yarn.api.records.ApplicationId;
import org.apache.hadoop.yarn.api.records.NodeId;
import org.apache.hadoop.yarn.api.records.NodeState;
import org.apache.hadoop.yarn.api.records.Priority;
import org.apache.hadoop.yarn.api.records.Resource;
import org.apache.hadoop.yarn.api.records.ResourceRequest;
import org.apache.hadoop.yarn.conf.YarnConfiguration;
import org.apache.hadoop.yarn.event.Dispatcher;
import org.apache.hadoop.yarn.event.Event;
import org.apache.hadoop.yarn.event.EventHandler;
import org.apache.hadoop.yarn.server.resourcemanager.RMContextImpl;
import org.apache.hadoop.yarn.server.resourcemanager.ahs.RMApplicationHistoryWriter;
import org.apache.hadoop.yarn.server.resourcemanager.metrics.NoOpSystemMetricPublisher;
import org.apache.hadoop.yarn.server.resourcemanager.nodelabels.RMNodeLabelsManager;
import org.apache.hadoop.yarn.server.resourcemanager.rmapp.RMApp;
import org.apache.hadoop.yarn.server.resourcemanager.rmcontainer.ContainerAllocationExpirer;
import org.apache.hadoop.yarn.server.resourcemanager.rmnode.RMNode;
import org.apache.hadoop.yarn.server.resourcemanager.rmnode.RMNodeImpl;
import org.apache.hadoop.yarn.server.resourcemanager.scheduler.capacity.CapacityScheduler;
import org.apache.hadoop.yarn.server.resourcemanager.scheduler.constraint.AllocationTagsManager;
import org.apache.hadoop.yarn.server.resourcemanager.scheduler.event.AppAddedSchedulerEvent;
import org.apache.hadoop.yarn.server.resourcemanager.scheduler.event.AppAttemptAddedSchedulerEvent;
import org.apache.hadoop.yarn.server.resourcemanager.scheduler.event.NodeAddedSchedulerEvent;
import org.apache.hadoop.yarn.server.resourcemanager.scheduler.event.NodeUpdateSchedulerEvent;
import org.apache.hadoop.yarn.server.resourcemanager.security.NMTokenSecretManagerInRM;
import org.apache.hadoop.yarn.server.resourcemanager.security.RMContainerTokenSecretManager;

/**
 * YARN's CapacityScheduler with nodes, queues and applications and nothing around it. For each line that it reads, each node heartbeats
 * once, and it answers how many containers that placed and what it took of the thread's CPU, in nanoseconds. Run from its source.
 *
 * <p>Arguments: nodes, applications, queues, containers of 1 core and 1 GiB that fit on a node.
 */
public class YarnPeer {
    private static final int MIB = 1024; // YARN's least

    public static void main(String[] arguments) {
        try {
            live(arguments);
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1); // its timers would go on
        }
    }

    private static void live(String[] arguments) throws Exception {
        var answers = System.out;
        System.setOut(new PrintStream(System.err, true));
        int nodes = Integer.parseInt(arguments[0]);
        int applications = Integer.parseInt(arguments[1]);
        int queues = Integer.parseInt(arguments[2]);
        int perNode = Integer.parseInt(arguments[3]);
        var configuration = configuration(queues);
        var context = context(configuration);
        var scheduler = new CapacityScheduler();
        scheduler.setConf(configuration);
        scheduler.setRMContext(context);
        context.setScheduler(scheduler);
        scheduler.init(configuration);
        scheduler.start();
        scheduler.reinitialize(configuration, context);
        List<RMNode> all = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            var host = "host" + i;
            var node =
                    new RMNodeImpl(
                            NodeId.newInstance(host, 1),
                            context,
                            host,
                            1,
                            2,
                            new NodeBase(host, NetworkTopology.DEFAULT_RACK),
                            Resource.newInstance((long) perNode * MIB, perNode),
                            "peer") {
                        @Override
                        public NodeState getState() {
                            return NodeState.RUNNING; // nobody registers it
                        }
                    };
            context.getRMNodes().put(node.getNodeID(), node);
            scheduler.handle(new NodeAddedSchedulerEvent(node));
            all.add(node);
        }
        for (int i = 0; i < applications; i++) {
            ask(scheduler, context, i, "root.q" + i % queues, 2 * nodes * perNode / applications + 1);
        }
        answers.println("ready");
        answers.flush();
        var threads = ManagementFactory.getThreadMXBean();
        var input = new BufferedReader(new InputStreamReader(System.in));
        while (input.readLine() != null) {
            long before = scheduler.getRootQueueMetrics().getAllocatedContainers();
            long from = threads.getCurrentThreadCpuTime();
            for (var node : all) {
                scheduler.handle(new NodeUpdateSchedulerEvent(node));
            }
            long cpu = threads.getCurrentThreadCpuTime() - from;
            answers.println((scheduler.getRootQueueMetrics().getAllocatedContainers() - before) + " " + cpu);
            answers.flush();
        }
    }

    private static Configuration configuration(int queues) {
        var configuration = new YarnConfiguration();
        var names = new ArrayList<String>();
        var prefix = "yarn.scheduler.capacity.";
        for (int i = 0; i < queues; i++) {
            names.add("q" + i);
            configuration.set(prefix + "root.q" + i + ".capacity", Float.toString(100f / queues));
            configuration.set(prefix + "root.q" + i + ".maximum-capacity", "100");
            configuration.set(prefix + "root.q" + i + ".user-limit-factor", "1000");
        }
        configuration.set(prefix + "root.queues", String.join(",", names));
        configuration.set(prefix + "root.capacity", "100");
        configuration.set(prefix + "maximum-am-resource-percent", "1");
        configuration.set(prefix + "maximum-applications", "1000000");
        configuration.set(
                prefix + "resource-calculator", "org.apache.hadoop.yarn.util.resource.DominantResourceCalculator");
        configuration.set(prefix + "per-node-heartbeat.multiple-assignments-enabled", "false");
        configuration.set(prefix + "schedule-asynchronously.enable", "false");
        configuration.set("yarn.scheduler.configuration.store.class", "file");
        return configuration;
    }

    /** Whoever would hear of containers and applications is not there. */
    private static final class NobodyListens implements Dispatcher {
        @Override
        public EventHandler<Event> getEventHandler() {
            return event -> {};
        }

        @Override
        @SuppressWarnings("rawtypes")
        public void register(Class<? extends Enum> type, EventHandler handler) {}
    }

    private static RMContextImpl context(Configuration configuration) throws Exception {
        var dispatcher = new NobodyListens();
        var tokens = new RMContainerTokenSecretManager(configuration);
        tokens.rollMasterKey();
        var nodeTokens = new NMTokenSecretManagerInRM(configuration);
        nodeTokens.rollMasterKey();
        var context = new RMContextImpl(
                dispatcher,
                new ContainerAllocationExpirer(dispatcher),
                null,
                null,
                null,
                null,
                tokens,
                nodeTokens,
                null);
        var labels = new RMNodeLabelsManager();
        labels.init(configuration);
        context.setNodeLabelManager(labels);
        context.setRMApplicationHistoryWriter(new RMApplicationHistoryWriter());
        context.setSystemMetricsPublisher(new NoOpSystemMetricPublisher());
        context.setAllocationTagsManager(new AllocationTagsManager(context));
        context.setYarnConfiguration(configuration);
        return context;
    }

    /** An application of which the scheduler alone knows anything. */
    private static RMApp unknown() {
        return (RMApp) Proxy.newProxyInstance(
                YarnPeer.class.getClassLoader(), new Class<?>[] {RMApp.class}, (app, method, arguments) -> {
                    var type = method.getReturnType();
                    return type == Map.class
                            ? Map.of()
                            : type == boolean.class
                                    ? (Object) false
                                    : type == long.class
                                            ? (Object) 0L
                                            : type == int.class ? (Object) 0 : type == float.class ? (Object) 0f : null;
                });
    }

    private static void ask(
            CapacityScheduler scheduler, RMContextImpl context, int number, String queue, int containers) {
        var application = ApplicationId.newInstance(1, number + 1);
        context.getRMApps().put(application, unknown());
        var attempt = ApplicationAttemptId.newInstance(application, 1);
        scheduler.handle(new AppAddedSchedulerEvent(application, queue, "peer"));
        scheduler.handle(new AppAttemptAddedSchedulerEvent(attempt, false));
        var request = ResourceRequest.newInstance(
                Priority.newInstance(1), ResourceRequest.ANY, Resource.newInstance(MIB, 1), containers);
        scheduler.allocate(
                attempt,
                new ArrayList<>(List.of(request)),
                null,
                Collections.emptyList(),
                null,
                null,
                new org.apache.hadoop.yarn.server.resourcemanager.scheduler.ContainerUpdates());
    }
}

package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.RecordMapper;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.operator.OperatorOutput.DeclaredChild;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The view and the declarations of one call of an {@link Operator}. No method has an effect by itself: Moorage stores all
 * declarations after the call, and then acts on them.
 */
@Stable(since = "0.6")
public final class Context {
    /** The parameter of {@link #apply} that limits the submitter's rights to the child's role, for definitions that others have written. */
    @Experimental(since = "0.6")
    public static final String CONFINE = "confine";

    private final OperatorInput input;
    private final RecordMapper mapper;
    private final Map<String, Child> known = new HashMap<>();
    private final Map<OperatorOutput.Request, Outcome> outcomes = new HashMap<>();
    private final List<DeclaredChild> children = new ArrayList<>();
    private final Set<String> reverted = new HashSet<>();
    private final Set<String> takenOver = new HashSet<>();
    private final List<OperatorOutput.Address> addresses = new ArrayList<>();
    private final Set<OperatorOutput.Request> requests = new LinkedHashSet<>();
    private final Map<String, Action.Result> actions = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private Optional<Workload.State> state = Optional.empty();
    private String message = "";
    private Optional<Instant> askAgainAt = Optional.empty();
    private final Map<String, JsonNode> records;
    private Optional<OperatorOutput.Verdict> verdict = Optional.empty();
    private boolean remove;

    Context(OperatorInput input, RecordMapper mapper) {
        this.input = input;
        this.mapper = mapper;
        records = new TreeMap<>(input.records());
        input.children().forEach(child -> known.put(child.name(), child));
        input.results().forEach(result -> outcomes.put(result.request(), result.outcome()));
    }

    /** Returns the workload's ID, such as {@code shop/cache}. */
    public String id() {
        return input.id();
    }

    /** Returns the role of the workload and its children. */
    public Role role() {
        return input.role();
    }

    public Instant now() {
        return input.now();
    }

    /** Returns the children that earlier calls declared, including those that are being removed. */
    public List<Child> children() {
        return input.children();
    }

    /** Returns why the children of an earlier call are refused. Until they are accepted, the ones before them stay. */
    public Optional<String> refusal() {
        return input.refusal();
    }

    /**
     * Declares a child, and returns its state. Children are submitted in the order of these calls, and removed in the reverse order.
     * To start one after another, declare it once the first is {@link Child#ready}, and keep that fact in the status.
     *
     * @param kind as in a file. A {@code job} or {@code workflow} becomes a child of the kind {@code batch}, or {@code cron} with a schedule.
     * @param definition the fields in the format {@code moorage: 1}, as a map, a record or a JSON tree. The keys of maps are sorted.
     */
    public Child child(String kind, String id, Object definition) {
        JsonNode fields = mapper.write(definition);
        var route = kind;
        if (fields instanceof ObjectNode given) {
            var named = given.deepCopy().put("kind", kind);
            route = BundledFields.route(named);
            fields = route.equals(kind) ? given : named;
        }
        var declared = new DeclaredChild(route, ChildMessage.relative(id), fields, false, false, Optional.empty());
        children.add(declared);
        var child = known.get(declared.name());
        if (child == null) {
            return Child.absent(route, declared.id(), declared.definition(), "", Child.Stage.SUBMITTING);
        }
        return ChildRecord.same(child.definition(), declared.definition()) ? child : child.outdated();
    }

    /**
     * Like {@link #child}, but submits the definition once for each token, as {@code moor run} would. A child that a person changes or
     * removes then stays so. It may be in any role of the submitter.
     *
     * @param parameters the query of the submission. With {@code takeOver}, it may be any existing workload, and with {@code takeOverFrom}
     *     one with such a {@code source}; both need a bundled or trusted plugin. With {@code shared}, this kind's other workloads may take it.
     */
    @Experimental(since = "0.6")
    public Child apply(
            String kind, String id, JsonNode definition, String token, Map<String, List<String>> parameters) {
        var declared = new DeclaredChild(
                kind,
                ChildMessage.relative(id),
                definition,
                false,
                parameters.containsKey("takeOver"),
                Optional.of(new OperatorOutput.Once(token, parameters)));
        children.add(declared);
        return find(declared.name())
                .map(child ->
                        child.token().equals(token) && child.stage() != Child.Stage.REMOVING ? child : child.outdated())
                .orElseGet(() -> Child.absent(kind, declared.id(), definition, token, Child.Stage.SUBMITTING));
    }

    /** Declares a child of an earlier {@link #apply} again, and so leaves it as it is. */
    @Experimental(since = "0.6")
    public void keep(Child child) {
        apply(child.kind(), child.id(), child.definition(), child.token(), Map.of());
    }

    /** Returns one of the {@link #children} by its {@link Child#name}. */
    @Experimental(since = "0.6")
    public Optional<Child> find(String name) {
        return Optional.ofNullable(known.get(name));
    }

    /**
     * Requests the dry run of an {@link #apply}. The outcome stays while each call repeats this, and its output is the kind's response.
     * In a {@link #trial}, a refusal rejects the submission, and the other responses are returned to its sender.
     */
    @Experimental(since = "0.6")
    public Optional<Outcome> check(String kind, String id, JsonNode definition, Map<String, List<String>> parameters) {
        return repeated(OperatorOutput.Request.withQuery(
                kind + ":" + ChildMessage.relative(id), OperatorOutput.Request.CHECK, parameters, definition, 0));
    }

    /**
     * Sends a request to the native API with the submitter's rights, which needs a bundled or trusted plugin. The outcome stays while
     * each call repeats this. Its exit code is 0 or the status of an error, and its output is the body. A failover repeats the request.
     */
    @Experimental(since = "0.6")
    public Optional<Outcome> call(String method, String path, Map<String, String> query, JsonNode body) {
        return call(method, path, query, body, Duration.ZERO);
    }

    /** Like {@link #call(String, String, Map, JsonNode)}, and repeats the request after this time, unless it is zero. */
    @Experimental(since = "0.6")
    public Optional<Outcome> call(
            String method, String path, Map<String, String> query, JsonNode body, Duration every) {
        var values = new TreeMap<String, List<String>>();
        query.forEach((name, value) -> values.put(name, List.of(value)));
        return repeated(OperatorOutput.Request.withQuery(path, method, values, body, every.toSeconds()));
    }

    /** Returns the request that stored the definition, or that a trial checks. */
    @Experimental(since = "0.6")
    public OperatorInput.Submission submission() {
        return input.submission();
    }

    /** Returns whether this call only checks a submission. It may then throw {@link io.moorage.workload.kind.RejectedException}. */
    @Experimental(since = "0.6")
    public boolean trial() {
        return input.trial();
    }

    /** Ends a trial. A submission that is needed is stored even if its definition is unchanged. The fields are added to its response. */
    @Experimental(since = "0.6")
    public void verdict(boolean needed, JsonNode response) {
        verdict = Optional.of(new OperatorOutput.Verdict(needed, response));
    }

    /**
     * Returns the workload's records, which the call may put and remove. They are stored with the status, but are not shown to users,
     * and each can have 900 KiB. Do not modify a value.
     */
    @Experimental(since = "0.6")
    public Map<String, JsonNode> records() {
        return records;
    }

    /** Removes the workload, as {@code moor rm} does. */
    @Experimental(since = "0.6")
    public void removeWorkload() {
        remove = true;
    }

    /** Undoes the changes that made a declared child {@link Child#modified}. Otherwise they stay until its declaration changes. */
    public void revert(Child child) {
        reverted.add(child.name());
    }

    /**
     * Lets a declared child be an existing workload in the same role, of another owner or of none. The plugin must be bundled or have
     * {@code --trust}. The workload must have no grandchildren. A volume's move asks only about the instances that start afterwards.
     */
    @Experimental(since = "0.6")
    public void takeOver(Child child) {
        takenOver.add(child.name());
    }

    /**
     * Leads a service name to the first ports of instances. For the workload {@code shop/cache}, the empty name is
     * {@code cache.shop.moorage}, and {@code replicas} is {@code replicas.cache.shop.moorage}.
     *
     * @param port the port to which clients connect
     */
    public void publish(String name, int port, List<ChildInstance> to) {
        publish(name, port, to, List.of());
    }

    /**
     * Like {@link #publish(String, int, List)}, and has the proxies send HTTP requests to those instances.
     *
     * @param routes host names, each with an optional path, such as {@code example.org/api}
     */
    public void publish(String name, int port, List<ChildInstance> to, List<String> routes) {
        addresses.add(new OperatorOutput.Address(
                name,
                port,
                to.stream()
                        .map(instance -> new ServiceAddresses.Address(instance.host(), instance.port()))
                        .toList(),
                Optional.of(List.copyOf(routes)).filter(given -> !given.isEmpty())));
    }

    /** Like {@link #publish(String, int, List)}, for the instances' port with this name. */
    @Experimental(since = "0.6")
    public void publishPort(String name, int port, List<ChildInstance> to, String portName) {
        var targets = to.stream()
                .flatMap(instance -> instance.ports().stream()
                        .filter(own -> own.name().equals(portName))
                        .map(own -> new ServiceAddresses.Address(instance.host(), own.number())))
                .toList();
        addresses.add(new OperatorOutput.Address(name, port, targets, Optional.empty()));
    }

    /**
     * Runs a command in an instance, with its environment, for at most a minute. Repeat the call until it returns the outcome; the call
     * after that runs the command again. So does a failover, which the command must tolerate. A task runs one command at a time.
     */
    public Optional<Outcome> run(ChildInstance instance, String... command) {
        return once(new OperatorOutput.Request(instance.task().value(), "", mapper.write(command), 0));
    }

    /** Like {@link #run}, but repeats the command while each call declares it, at most once a second. Returns the latest outcome. */
    public Optional<Outcome> probe(ChildInstance instance, Duration every, String... command) {
        return repeated(new OperatorOutput.Request(
                instance.task().value(), "", mapper.write(command), Math.max(1, every.toSeconds())));
    }

    /** Like {@link #run}, for an action on a child, such as {@code restart}. */
    public Optional<Outcome> act(Child child, String action, Map<String, ?> arguments) {
        return once(new OperatorOutput.Request(child.name(), action, mapper.write(arguments), 0));
    }

    /** Returns the arguments of an action that a user has requested, until {@link #report} ends it. */
    public Optional<JsonNode> requested(String action) {
        return Optional.ofNullable(input.actions().get(action));
    }

    /** Sets the progress or the end of an action. It is ignored unless the action is {@link #requested}. */
    public void report(String action, Action.Result result) {
        actions.put(action, result);
    }

    /** Sets the workload's state and its cause. Without this call, it is ready when all children are, and failed when one is. */
    public void state(Workload.State value, String cause) {
        state = Optional.of(value);
        message = cause;
    }

    /** Adds a sentence to {@code moor describe}, such as which member is the primary. */
    public void note(String text) {
        notes.add(text);
    }

    /** Requests another call after this time at the latest. */
    public void askAgainAfter(Duration delay) {
        var at = now().plus(delay);
        askAgainAt = askAgainAt.filter(at::isAfter).or(() -> Optional.of(at));
    }

    private Optional<Outcome> once(OperatorOutput.Request request) {
        var outcome = outcome(request);
        if (outcome.isEmpty()) {
            requests.add(request);
        }
        return outcome;
    }

    private Optional<Outcome> repeated(OperatorOutput.Request request) {
        requests.add(request);
        return outcome(request);
    }

    private Optional<Outcome> outcome(OperatorOutput.Request request) {
        return Optional.ofNullable(outcomes.get(request));
    }

    OperatorOutput toOutput(JsonNode status, List<ChildInstance> allowedStops) {
        return new OperatorOutput(
                status,
                children.stream()
                        .map(child -> new DeclaredChild(
                                child.kind(),
                                child.id(),
                                child.definition(),
                                reverted.contains(child.name()),
                                child.takeOver() || takenOver.contains(child.name()),
                                child.once()))
                        .toList(),
                addresses,
                List.copyOf(requests),
                allowedStops.stream().map(ChildInstance::task).toList(),
                actions,
                state,
                message,
                notes,
                askAgainAt,
                Optional.of(records),
                verdict,
                Optional.of(remove));
    }
}

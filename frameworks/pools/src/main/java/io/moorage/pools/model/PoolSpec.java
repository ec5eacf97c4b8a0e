package io.moorage.pools.model;

import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.ProviderAccount;
import io.moorage.workload.Entropy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The validated definition of a pool. */
public record PoolSpec(
        ProviderAccount account,
        List<PoolType> types,
        Map<String, String> attributes,
        Optional<FaultDomain> domain,
        List<String> runtimes,
        int min,
        int max,
        Duration idle,
        Duration joinTimeout,
        Optional<Double> budgetPerHour,
        Optional<Duration> notice,
        boolean rebalance) {
    static final List<String> RUNTIMES = List.of(RuntimeStatus.PROCESS, RuntimeStatus.DOCKER);

    private static final Value DEFAULT_PORTS = Value.Ranges.of(31_000, 32_000);
    private static final int ID_PREFIX_LENGTH_MAX = 24;
    private static final int ID_SUFFIX_LENGTH = 12;
    private static final int RADIX = 36;
    private static final double ROUNDING = 1e-9;

    /** EC2's. */
    private static final Duration DEFAULT_NOTICE = Duration.ofMinutes(2);

    public PoolSpec {
        notice = notice == null ? Optional.empty() : notice;
    }

    /** Returns how long services may move after an interruption notice. The last quarter of the notice is left for the kills. */
    public Duration timeToMove() {
        return notice.orElse(DEFAULT_NOTICE).multipliedBy(3).dividedBy(4);
    }

    public String id() {
        return account.pool();
    }

    /** Returns the region, or an empty string if the pool has no fault domain. */
    public String region() {
        return domain.map(FaultDomain::region).orElse("");
    }

    public boolean affords(double costPerHour) {
        return budgetPerHour.filter(budget -> costPerHour > budget + ROUNDING).isEmpty();
    }

    /** Returns whether these machines are within the maximum and the budget. */
    public boolean allows(int machines, double costPerHour) {
        return machines <= max && affords(costPerHour);
    }

    public Optional<PoolType> type(String name) {
        return types.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    /** Returns a copy whose types have only what is left after the amounts of their template IDs. */
    public PoolSpec less(Map<String, Resources> taken) {
        var smaller = types.stream()
                .map(type -> type.less(taken.getOrDefault(templateId(type.name()), Resources.NONE)))
                .toList();
        return new PoolSpec(
                account,
                smaller,
                attributes,
                domain,
                runtimes,
                min,
                max,
                idle,
                joinTimeout,
                budgetPerHour,
                notice,
                rebalance);
    }

    public String templateId(String type) {
        return id() + "/" + type;
    }

    /** Describes the agent that a machine of this type would run. */
    public MachineTemplate template(PoolType type) {
        var values = new TreeMap<String, Value>();
        agentAttributes(type, "new").forEach((name, text) -> values.put(name, new Value.Text(text)));
        var resources = type.machineType().resources().with(Resources.PORTS, DEFAULT_PORTS);
        var agent = new AgentInfo(
                        idPrefix(type) + "new",
                        "0.0.0.0",
                        0,
                        resources,
                        values,
                        "",
                        domain,
                        Collections.emptySortedSet())
                .withRuntimes(RUNTIMES.stream()
                        .map(name -> new RuntimeStatus(name, runtimes.contains(name), ""))
                        .toList());
        return new MachineTemplate(templateId(type.name()), agent);
    }

    public SortedMap<String, String> agentAttributes(PoolType type, String machineId) {
        var all = new TreeMap<>(attributes);
        all.put(MachineAttributes.MACHINE, machineId);
        all.put(MachineAttributes.POOL, id());
        all.put(MachineAttributes.TYPE, type.name());
        if (type.interruptible()) {
            all.put(MachineAttributes.INTERRUPTIBLE, "true");
        }
        return all;
    }

    /** Returns a new machine ID. It is random, because a restore would set a counter back. */
    public String newMachineId(PoolType type, Entropy entropy) {
        var id = new StringBuilder(idPrefix(type));
        for (int i = 0; i < ID_SUFFIX_LENGTH; i++) {
            id.append(Character.forDigit((int) entropy.below(RADIX), RADIX));
        }
        return id.toString();
    }

    /** Returns the type that an ID from {@link #newMachineId} names. */
    public Optional<PoolType> typeOf(String machineId) {
        var prefix = machineId.substring(0, Math.max(0, machineId.length() - ID_SUFFIX_LENGTH));
        return types.stream().filter(type -> idPrefix(type).equals(prefix)).findFirst();
    }

    private String idPrefix(PoolType type) {
        return id().substring(0, Math.min(id().length(), ID_PREFIX_LENGTH_MAX)).replace('/', '-') + "-"
                + type.name().replace('.', '-') + "-";
    }
}

package io.moorage.engine.explain;

import io.moorage.api.Devices;
import java.util.List;

/** The agent's devices have no room for the task, or never allow such a request. */
final class NoDeviceFits implements Rule {
    private final boolean ever;

    /** @param ever whether to check the agent without its tasks */
    NoDeviceFits(boolean ever) {
        this.ever = ever;
    }

    @Override
    public String name() {
        return ever ? "device-too-small" : "no-device-fits";
    }

    @Override
    public boolean saysNo(Pair pair) {
        // Another rule reports a shortage of the total.
        return Devices.anyOn(pair.agent().info())
                && Amounts.lack(
                                pair.wanted().scalars(),
                                pair.agent().info().resources().scalars())
                        .isEmpty()
                && !devices(pair).fits(pair.wanted());
    }

    private Devices devices(Pair pair) {
        return ever ? Devices.of(pair.agent().info()) : pair.agent().devices();
    }

    @Override
    public String sentence(Pair pair) {
        var cause = "agent '%s' %s"
                .formatted(pair.agentId(), devices(pair).problem(pair.wanted()).orElseThrow());
        return ever ? cause : cause + ": " + Occupied.byWhom(pair);
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of();
    }
}

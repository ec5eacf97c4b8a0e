package io.moorage.engine.change;

import java.util.List;

/**
 * The host access that a plugin's stored workloads had when a launch policy took effect.
 *
 * @param policy the policy's fingerprint
 */
public record PolicyExemption(String policy, List<String> access) {
    public PolicyExemption {
        access = List.copyOf(access);
    }
}

package io.moorage.api.machine;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import java.util.Map;

/**
 * A kind of machine that a pool can rent.
 *
 * @param resources the scalar resources that its agent offers
 * @param interruptible whether the provider may take the machine back, as with spot instances
 * @param settings what the provider needs to know about this type, such as its own name for it
 */
@Stable
public record MachineType(String name, Resources resources, boolean interruptible, Map<String, String> settings) {
    public MachineType {
        settings = Map.copyOf(settings);
    }
}

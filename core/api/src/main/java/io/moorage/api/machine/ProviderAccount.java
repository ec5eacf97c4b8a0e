package io.moorage.api.machine;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.Map;

/**
 * The provider of one pool, with its settings.
 *
 * @param secrets further settings, as the names of the secrets of {@code role} that hold their values. Only the provider sees the values
 */
@Experimental
public record ProviderAccount(
        String provider, String pool, Map<String, String> settings, Role role, Map<String, String> secrets) {
    public ProviderAccount {
        settings = Map.copyOf(settings);
        secrets = Map.copyOf(secrets);
    }
}

package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.ImageUser;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;

/** The rights of a tenant's container that runs as a user of its image, which may be root. */
final class ImageUserProfile {
    /** Kubernetes' baseline, which lacks NET_RAW, without MKNOD and SETFCAP. Both make files that give rights elsewhere. */
    private static final List<Capability> CAPABILITIES = List.of(
            Capability.AUDIT_WRITE,
            Capability.CHOWN,
            Capability.DAC_OVERRIDE,
            Capability.FOWNER,
            Capability.FSETID,
            Capability.KILL,
            Capability.NET_BIND_SERVICE,
            Capability.SETGID,
            Capability.SETPCAP,
            Capability.SETUID,
            Capability.SYS_CHROOT);

    private static final String NO_NEW_PRIVILEGES = "no-new-privileges";

    private ImageUserProfile() {}

    /** Replaces the role's user in a described container. Throws {@link IllegalArgumentException} if it cannot be confined. */
    static void apply(ContainerConfig container, CreateContainerCmd create) {
        var info = container.task().container().orElseThrow();
        var host = Objects.requireNonNull(create.getHostConfig());
        // The master checks this too, except for unrestricted plugins. Secret files are read-only host paths by now.
        ImageUser.conflict(info.withNetworks(container.networks()))
                .or(() -> info.volumes().stream()
                        .filter(volume -> !volume.readOnly()
                                && volume.temporary().isEmpty()
                                && HostVolumes.persistent(container, volume).isEmpty())
                        .findFirst()
                        .map(volume -> "the host path '%s'".formatted(volume.hostPath())))
                .ifPresent(setting -> {
                    throw new IllegalArgumentException(
                            "a team's container cannot have a user of its image together with " + setting);
                });
        var dropped = List.of(Objects.requireNonNullElse(host.getCapDrop(), new Capability[0]));
        var options = new LinkedHashSet<String>(Objects.requireNonNullElse(host.getSecurityOpts(), List.of()));
        options.add(NO_NEW_PRIVILEGES);
        // The engine's own default list is configurable, so every capability is named.
        host.withPrivileged(false)
                .withCapDrop(Capability.ALL)
                .withCapAdd(CAPABILITIES.stream()
                        .filter(one -> !dropped.contains(one) && !dropped.contains(Capability.ALL))
                        .toArray(Capability[]::new))
                .withSecurityOpts(new ArrayList<>(options));
        create.withUser(info.imageUser().orElseThrow());
    }
}

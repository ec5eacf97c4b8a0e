package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.tenancy.Environment;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.BundleApi;
import io.moorage.workload.spec.SharedFields;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Rejects a stored image that the workload's role lacks, which would otherwise fail every launch. */
public final class StoredImages implements Preparation {
    private final Set<List<String>> checked = new HashSet<>();

    /** Returns quietly while the master cannot list its bundles. The agent's download is checked in any case. */
    public static void require(MasterClient master, StoredImage image, String role) {
        var request = ApiRequest.of(BundleApi.LIST_BUNDLES);
        var answer = master.send(request);
        if (!answer.ok()) {
            return;
        }
        var owner = request.read(answer).bundles().stream()
                .filter(bundle -> bundle.image().equals(Optional.of(image.name())))
                .map(BundleApi.Bundle::role)
                .findFirst();
        // An environment's token cannot list the other bundles that its tasks may use.
        boolean usable = owner.map(other -> Environment.shareBundles(new Role(other), new Role(role)))
                .orElseGet(() -> Environment.of(new Role(role)).isPresent());
        if (!usable) {
            throw FailedException.refused(
                    "Cannot use the image '%s'.".formatted(StoredImage.abbreviate(image.name())),
                    owner.map(other ->
                                    "It belongs to role '%s', and the workload has role '%s'.".formatted(other, role))
                            .orElse("Role '%s' has no such image.".formatted(role)),
                    "Build or upload it in that role. 'moor bundles' lists the images.");
        }
    }

    @Override
    public boolean appliesTo(ObjectNode task) {
        return imageOf(task).isPresent();
    }

    @Override
    public void stub(ObjectNode task) {
        // The name is valid as it is.
    }

    @Override
    public void prepare(ObjectNode task, Destination to) {
        var image = imageOf(task).orElseThrow();
        if (checked.add(List.of(image.name(), to.role()))) {
            require(to.master(), image, to.role());
        }
    }

    @Override
    public boolean isSlow() {
        return false;
    }

    private static Optional<StoredImage> imageOf(ObjectNode task) {
        var image = task.path(SharedFields.IMAGE);
        return StoredImage.parse((image.isObject() ? image.path("name") : image).asText());
    }
}

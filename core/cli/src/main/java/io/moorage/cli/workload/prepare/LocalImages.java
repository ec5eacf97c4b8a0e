package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.bundle.StoredImage;
import io.moorage.cli.workdir.LocalImage;
import io.moorage.workload.spec.SharedFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Replaces {@code image: {local: NAME}} with the name of that image in the cluster's store. */
final class LocalImages implements Preparation {
    private static final String LOCAL = "local";

    /** By role and name, so that all tasks get the same image even if its tag moves meanwhile. */
    private final Map<List<String>, StoredImage> uploaded = new HashMap<>();

    /** The master rejects an image that also has a name. */
    @Override
    public boolean appliesTo(ObjectNode task) {
        var image = task.path(SharedFields.IMAGE);
        return image.path(LOCAL).isTextual() && !image.has("name") && !task.has("build");
    }

    @Override
    public void stub(ObjectNode task) {
        replace(task, new StoredImage(PLACEHOLDER));
    }

    @Override
    public void prepare(ObjectNode task, Destination to) throws InterruptedException {
        var name = task.path(SharedFields.IMAGE).path(LOCAL).asText();
        var key = List.of(to.role(), name);
        var image = uploaded.get(key);
        if (image == null) {
            image = new LocalImage(to.verb(), to.master(), name).upload(to.role(), to.dryRun());
            uploaded.put(key, image);
        }
        replace(task, image);
    }

    private static void replace(ObjectNode task, StoredImage stored) {
        var image = task.withObjectProperty(SharedFields.IMAGE);
        image.remove(LOCAL);
        if (image.isEmpty()) {
            task.put(SharedFields.IMAGE, stored.name());
        } else {
            image.put("name", stored.name());
        }
    }
}

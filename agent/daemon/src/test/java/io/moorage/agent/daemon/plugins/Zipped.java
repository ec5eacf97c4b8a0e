package io.moorage.agent.daemon.plugins;

import io.moorage.api.Resources;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Grant;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.resource.ResourceType;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;

/** The extensions that tests put into zips. */
public final class Zipped {
    private Zipped() {}

    /** An isolator and resource type that is named by a setting. */
    public static class Both implements Isolator, ResourceType, Configurable {
        private static final Setting<String> NAME = Setting.choice("name", "its name", "a", "b", "c");
        private String name = "";

        @Override
        public String name() {
            return name;
        }

        @Override
        public List<Setting<?>> settings() {
            return List.of(NAME);
        }

        @Override
        public void configure(Settings settings) {
            name = settings.get(NAME);
        }
    }

    /** An isolator without settings. */
    public static class Plain implements Isolator {
        @Override
        public String name() {
            return "plain";
        }
    }

    /** An estimator that reclaims nothing. */
    public static class Estimator implements ResourceEstimator {
        @Override
        public String name() {
            return "none";
        }

        @Override
        public Resources estimate(HostSample sample) {
            return Resources.NONE;
        }
    }

    /** An extension for the master, with a required setting of its own. */
    public static class ForMaster implements SnapshotAllocator, Configurable {
        @Override
        public List<Grant> plan(AllocationSnapshot snapshot) {
            return List.of();
        }

        @Override
        public List<Setting<?>> settings() {
            return List.of(Setting.text("policy", "how to allocate"));
        }

        @Override
        public void configure(Settings settings) {
            throw new IllegalStateException("configured on an agent");
        }
    }

    /** Fails in its constructor. */
    public static class Throws extends Plain {
        public Throws() {
            throw new IllegalStateException("no driver");
        }
    }

    /** Never leaves its constructor. */
    public static class Hangs extends Plain {
        public Hangs() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    /** Needs a library that the zip lacks. */
    public static class NeedsLibrary extends Plain {
        public NeedsLibrary() {
            LoggerFactory.getLogger("plugin").info("Created.");
        }
    }

    static class Hidden extends Plain {}

    /** Implements no extension point. */
    public static class Unrelated {}
}

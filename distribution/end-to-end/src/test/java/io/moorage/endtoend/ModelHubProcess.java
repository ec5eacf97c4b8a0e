package io.moorage.endtoend;

import io.moorage.testing.FakeModelHub;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/** Serves the models {@code shop/m0} to {@code shop/m9} in a network namespace, and lists their downloads when it is stopped. */
final class ModelHubProcess {
    static final int MODELS = 10;

    private ModelHubProcess() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var hub = new FakeModelHub(arguments[0]);
        for (int i = 0; i < MODELS; i++) {
            hub.publish(
                    "shop/m" + i, Map.of("model.bin", ("m" + i).repeat(500_000).getBytes(StandardCharsets.UTF_8)));
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            for (int i = 0; i < MODELS; i++) {
                System.out.println(
                        "downloads " + new TreeMap<>(hub.downloadsByClient("shop/m" + i, "model.bin")).values());
            }
        }));
        System.out.println("serving " + hub.url());
        new CountDownLatch(1).await();
    }
}

package io.moorage.service.engine.stored;

import io.moorage.compatibility.Format;
import java.util.List;

/** The stored state of the service framework. */
public final class ServiceFormats {
    private ServiceFormats() {}

    public static List<Format<?>> all() {
        return List.of(
                Format.json("service-app", App.class, StateCodec::write, StateCodec::readApp)
                        .withJsonExamples(),
                Format.json("service-instance", Instance.class, StateCodec::write, StateCodec::readInstance),
                Format.json("service-deployment", Deployment.class, StateCodec::write, StateCodec::readDeployment),
                Format.json("service-group", Group.class, StateCodec::write, StateCodec::readGroup),
                Format.json("service-history", AppHistory.class, StateCodec::write, StateCodec::readHistory));
    }
}

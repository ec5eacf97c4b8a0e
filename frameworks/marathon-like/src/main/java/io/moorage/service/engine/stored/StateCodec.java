package io.moorage.service.engine.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.ContainerStatus.Restarts;
import io.moorage.api.ExitStatus;
import io.moorage.api.HealthResult;
import io.moorage.framework.model.ExitStatusJson;
import io.moorage.framework.state.StoredRecords;
import io.moorage.framework.state.StoredRecords.Form;
import io.moorage.service.format.StoredForm;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.HealthResultJson;
import java.util.Optional;

/** Writes and reads the stored records: JSON, each with its version in {@code v}. What cannot be read is thrown as it is. */
public final class StateCodec {
    public static final int VERSION = 1;

    private static final StoredRecords RECORDS = new StoredRecords(
            new Form<>(AppDefinition.class, (json, app) -> json.setAll(StoredForm.write(app)), StoredForm::read),
            new Form<>(HealthResult.class, HealthResultJson::write, HealthResultJson::read),
            new Form<>(ExitStatus.class, ExitStatusJson.NESTED::write, StateCodec::readExit),
            new Form<>(Restarts.class, StateCodec::writeRestarts, StateCodec::readRestarts));

    private StateCodec() {}

    public static void warmUp() {
        RECORDS.warmUp(App.class, Instance.class, Deployment.class, Group.class, AppHistory.class);
    }

    public static ObjectNode write(Record record) {
        var json = RECORDS.write(VERSION, record);
        // No definition has a field for the submitter.
        if (record instanceof App app) {
            app.definition().spec().options().submitter().ifPresent(name -> json.put("submitter", name));
        }
        return json;
    }

    public static Blob encode(Instance instance) {
        return RECORDS.encode(VERSION, instance);
    }

    /** An app from before release 0.3 has no time of creation. */
    public static App readApp(JsonNode json) {
        if (!json.has("createdAt")) {
            ((ObjectNode) json).put("createdAt", 0);
        }
        var app = RECORDS.read(json, App.class);
        return json.optional("submitter")
                .map(name -> app.with(app.definition().withSubmitter(Optional.of(name.asText()))))
                .orElse(app);
    }

    /** Most instances have no details, and share one empty record. */
    public static Instance readInstance(JsonNode json) {
        var instance = RECORDS.read(json, Instance.class);
        return instance.details().equals(InstanceDetails.NONE) ? instance.withDetails(InstanceDetails.NONE) : instance;
    }

    public static Deployment readDeployment(JsonNode json) {
        return RECORDS.read(json, Deployment.class);
    }

    public static Group readGroup(JsonNode json) {
        return RECORDS.read(json, Group.class);
    }

    public static AppHistory readHistory(JsonNode json) {
        return RECORDS.read(json, AppHistory.class);
    }

    private static ExitStatus readExit(JsonNode json) {
        return ExitStatusJson.NESTED.read(json).orElseGet(ExitStatus.Unknown::new);
    }

    private static void writeRestarts(ObjectNode json, Restarts restarts) {
        json.put("count", restarts.count()).put("waiting", restarts.waiting()).put("cause", restarts.cause());
    }

    private static Restarts readRestarts(JsonNode json) {
        return new Restarts(
                json.path("count").intValue(),
                json.path("waiting").booleanValue(),
                json.path("cause").asText());
    }
}

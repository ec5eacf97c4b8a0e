package io.moorage.master.state;

import io.moorage.link.DiskAccount;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** The JSON form of an agent's disk account. */
public final class DiskJson {
    private DiskJson() {}

    public static JsonObject of(DiskAccount account) {
        var json = new JsonObject().put("managed", account.managed());
        account.taskLogMaxBytes().ifPresent(max -> json.put("taskLogMaxBytes", max));
        var fileSystems = new JsonArray();
        account.fileSystems()
                .forEach(disk -> fileSystems.add(new JsonObject()
                        .put("name", disk.name())
                        .put("status", disk.status().name().toLowerCase(Locale.ROOT))
                        .put("totalBytes", disk.totalBytes())
                        .put("freeBytes", disk.freeBytes())
                        .put("totalInodes", disk.totalInodes())
                        .put("freeInodes", disk.freeInodes())));
        var used = new JsonObject();
        account.usedBytes().forEach(used::put);
        return json.put("fileSystems", fileSystems).put("usedBytes", used);
    }
}

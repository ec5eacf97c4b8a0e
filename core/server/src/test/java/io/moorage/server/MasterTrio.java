package io.moorage.server;

import io.moorage.cli.client.Json;
import io.moorage.cli.client.LocalMasters;
import io.moorage.cli.client.MasterAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;

/** The three masters of {@code moor up --masters 3}, as an operator sees them. */
record MasterTrio(TokenHolder operator) {
    /**
     * Waits until all masters are up, including one that was killed, and returns the leader's process. Each is asked itself,
     * because a new leader reports a dead master as silent only after some seconds.
     */
    ProcessHandle awaitLeader() throws Exception {
        var local = new LocalMasters(operator.up().data());
        for (var address : local.read()) {
            operator.up().await(address + " is ready", () -> isReady(address));
        }
        operator.up()
                .await(
                        "two masters are on standby",
                        () -> operator.moor("masters", "-o", "json").output().split("STANDS_BY", -1).length == 3);
        int index = local.read().stream().map(MasterAddress::authority).toList().indexOf(leaderAddress());
        var pid = Files.readString(local.directory(index).resolve("master.pid"));
        return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
    }

    String leaderAddress() {
        return Json.read(operator.moor("masters", "-o", "json").output())
                .path("masters")
                .valueStream()
                .filter(master -> master.path("state").asText().equals("LEADS"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText();
    }

    private boolean isReady(MasterAddress address) throws Exception {
        try {
            return operator.send(operator.request("GET /").uri(URI.create(address.url() + "/moorage/v1/ready")))
                    .startsWith("200");
        } catch (IOException down) {
            return false;
        }
    }
}

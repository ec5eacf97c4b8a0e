package io.moorage.registry;

import io.moorage.api.ClusterId;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.engine.registry.RegistryListener;
import org.apache.ratis.server.RaftServer;

/** A Raft server and the objects that it was started with. A restart replaces it. */
record RunningServer(
        ClusterId clusterId,
        RaftServer server,
        RaftServer.Division division,
        Voice voice,
        CommittedImage image,
        RegistryListener listener) {
    boolean leadsIn(long term) {
        return leadsIn(division, term);
    }

    static boolean leadsIn(RaftServer.Division division, long term) {
        var info = division.getInfo();
        return info.isLeader() && info.getCurrentTerm() == term && info.isAlive();
    }
}

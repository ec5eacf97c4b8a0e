package io.moorage.cli.client;

import io.moorage.protocol.api.SetupApi;

/** Records a new join token in the masters' list. A token is signed on its host, so it also works if that fails. */
public final class JoinTokenListing {
    public static final String UNLISTED =
            "No master has recorded the join token, so 'moor token list' lacks it. It is valid until it expires, or until 'moor token revoke TOKEN'.";

    private JoinTokenListing() {}

    /** Returns whether a master has recorded the token. */
    public static boolean add(PinnedCluster cluster, String token, Invocation invocation) {
        try {
            return cluster.client(invocation)
                    .send(ApiRequest.of(SetupApi.RECORD_JOIN_TOKEN).with(new SetupApi.JoinTokenText(token)))
                    .ok();
        } catch (FailedException unreachable) {
            return false;
        }
    }
}

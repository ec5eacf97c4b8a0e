package io.moorage.master.identity;

/** The files of which a cluster's rules consist. */
public enum RuleKind {
    LAUNCH_POLICY("launchPolicy", "--launch-policy"),
    ACLS("acls", "--acls"),
    CREDENTIALS("credentials", "--credentials"),
    OIDC_GROUPS("oidcGroups", "--oidc-groups");

    private final String key;
    private final String flag;

    RuleKind(String key, String flag) {
        this.key = key;
        this.flag = flag;
    }

    /** The name in the registry and the API. */
    public String key() {
        return key;
    }

    public String flag() {
        return flag;
    }
}

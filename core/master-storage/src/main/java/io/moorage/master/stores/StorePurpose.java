package io.moorage.master.stores;

/** What a cluster can have a store for. */
public enum StorePurpose {
    /** Has whatever no setting sends elsewhere. */
    MAIN("main", "archive", "stores"),
    BACKUPS("backups", "backups", "backup-store"),
    BUNDLES("bundles", "bundles", "bundle-store");

    private final String record;
    private final String setting;
    private final String earlierPlugin;

    StorePurpose(String record, String setting, String earlierPlugin) {
        this.record = record;
        this.setting = setting;
        this.earlierPlugin = earlierPlugin;
    }

    /** Returns the name of its record in the registry. */
    public String record() {
        return record;
    }

    public String setting() {
        return setting;
    }

    /** Returns the name under which releases without records of stores unpacked its plugin. */
    public String earlierPlugin() {
        return earlierPlugin;
    }
}

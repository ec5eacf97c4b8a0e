package io.moorage.trust;

/**
 * The form of a cluster's CA certificate. It is recorded in the secret file, so a master with an empty data directory
 * derives the same certificate as the others. The CA's key is the same in every format.
 */
public enum AuthorityFormat {
    /** The first release's certificate: a fixed name and serial number, and no key identifier. */
    LEGACY(""),
    /**
     * A legacy certificate reissued with a key identifier and a unique serial number. It keeps the name, so clients can
     * verify the cluster with either certificate.
     */
    ROTATED(" ca=rotated"),
    /** A key identifier, and a name and serial number that are unique to the cluster. */
    UNIQUE(" ca=unique");

    private final String suffix;

    AuthorityFormat(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the text that follows the secret in its file. */
    String suffix() {
        return suffix;
    }
}

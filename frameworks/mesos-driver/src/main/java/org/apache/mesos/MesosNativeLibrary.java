package org.apache.mesos;

import java.util.Comparator;

/** Replaces the Mesos jar's loader of libmesos, and loads nothing. */
public class MesosNativeLibrary {
    /** The version of libmesos that the driver imitates. */
    public static final String VERSION = "1.11.0";

    public static void load() {}

    public static void load(String path) {}

    public static Version version() {
        return new Version(1, 11, 0);
    }

    /** A Mesos version number. */
    public static class Version implements Comparable<Version> {
        private static final Comparator<Version> ORDER = Comparator.<Version>comparingLong(version -> version.major)
                .thenComparingLong(version -> version.minor)
                .thenComparingLong(version -> version.patch);

        public final long major;
        public final long minor;
        public final long patch;

        public Version(long major, long minor, long patch) {
            if (major < 0 || minor < 0 || patch < 0) {
                throw new IllegalArgumentException("Version numbers must not be negative.");
            }
            this.major = major;
            this.minor = minor;
            this.patch = patch;
        }

        public Version(long major, long minor) {
            this(major, minor, 0);
        }

        public Version(long major) {
            this(major, 0, 0);
        }

        public boolean before(Version other) {
            return compareTo(other) < 0;
        }

        public boolean after(Version other) {
            return compareTo(other) > 0;
        }

        @SuppressWarnings("NonOverridingEquals") // Frameworks link to this overload.
        public boolean equals(Version other) {
            return other != null && compareTo(other) == 0;
        }

        @Override
        public int compareTo(Version other) {
            return ORDER.compare(this, other);
        }

        @Override
        public String toString() {
            return major + "." + minor + "." + patch;
        }
    }
}

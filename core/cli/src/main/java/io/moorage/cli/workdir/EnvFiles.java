package io.moorage.cli.workdir;

import java.util.regex.Pattern;

/** The files of variables, which usually hold passwords and are uploaded only by name. {@code _exclusions.py} has the same rule. */
final class EnvFiles {
    private static final Pattern NAME = Pattern.compile("\\.env(\\..+)?(?<!\\.(example|sample|template|dist))");

    private EnvFiles() {}

    /** A directory with such a name is a virtual environment. */
    static boolean matches(String name, boolean directory) {
        return !directory && NAME.matcher(name).matches();
    }
}

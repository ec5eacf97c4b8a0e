package io.moorage.cli.client;

import io.moorage.codec.text.InvalidTextException;

/** A file with a token or credential, which another program may replace. Thread-safe. */
final class TokenFile {
    private final String path;
    private volatile String last;

    TokenFile(String path) {
        this.path = path;
        last = UserFile.read(path, TokenFile::parse);
    }

    /** Returns the file's token, or the previous one while the file is missing or invalid. */
    String read() {
        try {
            var token = UserFile.read(path, TokenFile::parse);
            last = token;
            return token;
        } catch (FailedException unreadable) {
            return last;
        }
    }

    private static String parse(String text) {
        var token = text.strip();
        if (!token.matches("[\\w.-]{1,8192}")) {
            throw new InvalidTextException(1, "expected only the line that 'moor token create' prints");
        }
        return token;
    }
}

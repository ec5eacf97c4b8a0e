package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A developer's clone of a repository. Messages and branch names reach git as they are. */
final class GitClone {
    private final TestHost shell;
    private final Path directory;

    GitClone(TestHost shell, String remote, Path directory) {
        this.shell = shell;
        this.directory = directory;
        shell.output("git -c init.defaultBranch=main clone -q %s %s".formatted(remote, directory));
        run("git config user.name Developer; git config user.email developer@example.org");
    }

    GitClone write(String path, String text) throws IOException {
        var file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return this;
    }

    /** Commits all changes, and returns the commit's ID. */
    String commit(String message) {
        return run(
                shell.with("TEXT", message),
                "git add -A; git commit -q --allow-empty -m \"$TEXT\"; git rev-parse HEAD");
    }

    /** Sets a branch of the remote repository to the current commit, by force if necessary. */
    void push(String branch) {
        run(shell.with("TEXT", branch), "git push -qf origin \"HEAD:refs/heads/$TEXT\"");
    }

    String commitAndPush(String branch, String message) {
        var commit = commit(message);
        push(branch);
        return commit;
    }

    /** Runs a script in the clone, and returns its output. */
    String run(String script) {
        return run(shell, script);
    }

    private String run(TestHost with, String script) {
        return with.output("cd %s; %s".formatted(directory, script)).strip();
    }
}

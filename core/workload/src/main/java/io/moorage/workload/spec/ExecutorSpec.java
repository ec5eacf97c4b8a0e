package io.moorage.workload.spec;

import io.moorage.api.Experimental;

/** A custom executor, and the way in which it receives the task's command. Each task gets its own executor. */
@Experimental
public sealed interface ExecutorSpec {
    /** Returns the executor as the user specified it. */
    String program();

    /** Returns the shell command that starts the executor. */
    String commandLine(TaskCommand command);

    /** Returns the {@code data} of the task. */
    String taskData(TaskCommand command);

    /** Marathon's convention: a path that is run with the task's command as its arguments. */
    record WithArguments(String program) implements ExecutorSpec {
        @Override
        public String commandLine(TaskCommand command) {
            // A fetched file is not executable by default.
            return "[ -x %1$s ] || chmod u+x %1$s; exec %1$s %2$s"
                    .formatted(TaskCommand.quote(program), command.asShellLine());
        }

        @Override
        public String taskData(TaskCommand command) {
            return "";
        }
    }

    /** Chronos' convention: a shell command that receives {@code data}, or else {@code FLAGS|COMMAND}, with the task. */
    record WithData(String program, String flags, String data) implements ExecutorSpec {
        @Override
        public String commandLine(TaskCommand command) {
            return program;
        }

        @Override
        public String taskData(TaskCommand command) {
            return data.isEmpty() ? flags + "|" + command.asShellLine() : data;
        }
    }
}

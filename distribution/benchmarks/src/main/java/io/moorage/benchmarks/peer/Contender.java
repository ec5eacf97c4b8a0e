package io.moorage.benchmarks.peer;

import java.io.IOException;

/** A cluster of one host with an empty data directory, driven as its user would. Closing it stops its tasks too. */
interface Contender extends AutoCloseable {
    String GREETING = "benchmark-started";

    /** The commands that change nothing. */
    enum Command {
        LIST,
        DESCRIBE,
        LOGS,
        EXPLAIN,
        RUN_UNCHANGED
    }

    /** Returns once it can run a task. */
    void start() throws IOException, InterruptedException;

    /** Obtains a token, if it needs one and its start has not. */
    default void signIn() throws IOException, InterruptedException {}

    /** Submits a service of shell commands through the HTTP API. */
    void submit(int number, String command, int instances) throws IOException, InterruptedException;

    /**
     * Runs a web server from a file with the command-line client, which returns when the server passes its health check. The
     * server prints {@link #GREETING}.
     */
    void runServer(int number) throws IOException, InterruptedException;

    void remove(int number) throws IOException, InterruptedException;

    /** Runs a command about the web server with the command-line client, and returns its output. */
    String run(Command command, int number) throws IOException, InterruptedException;

    /** Changes the instances of a service with the command-line client, which does not wait for them. */
    void scale(int number, int instances) throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}

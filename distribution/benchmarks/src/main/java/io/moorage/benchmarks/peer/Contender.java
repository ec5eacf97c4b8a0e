package io.moorage.benchmarks.peer;

import java.io.IOException;

/** A cluster of one host with an empty data directory, driven as its user would. Closing it stops its tasks too. */
interface Contender extends AutoCloseable {

    /** Returns once it can run a task. */
    void start() throws IOException, InterruptedException;

    /** Obtains a token, if it needs one and its start has not. */
    default void signIn() throws IOException, InterruptedException {}

    /** Submits a service of shell commands through the HTTP API. */
    void submit(int number, String command, int instances) throws IOException, InterruptedException;

    /** Runs a web server from a file with the command-line client, which returns when the server passes its health check. */
    void runServer(int number) throws IOException, InterruptedException;

    void remove(int number) throws IOException, InterruptedException;

    /** Lists the workloads with the command-line client, and returns its output. */
    String list() throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}

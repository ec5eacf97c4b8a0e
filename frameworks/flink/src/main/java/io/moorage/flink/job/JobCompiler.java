package io.moorage.flink.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.flink.client.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.api.common.JobID;
import org.apache.flink.client.program.PackagedProgram;
import org.apache.flink.client.program.PackagedProgramUtils;
import org.apache.flink.client.program.ProgramInvocationException;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.configuration.ExternalizedCheckpointRetention;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.InstantiationUtil;

/** Turns the definition's jar or SQL into a job graph. It has its own process, because the user's code may exit or hang. */
public final class JobCompiler {
    static final String PLAN = "plan";
    static final String ERROR = "error";

    private JobCompiler() {}

    /** Takes the directory for the file {@code plan} or {@code error}, and the location of the job's checkpoints. */
    public static void main(String[] arguments) throws IOException {
        var directory = Path.of(arguments[0]);
        try {
            var graph = compile(JobSettings.ofThisTask(), arguments[1]);
            Files.write(directory.resolve(PLAN), InstantiationUtil.serializeObject(graph));
        } catch (Exception | LinkageError e) {
            System.err.println(ExceptionUtils.stringifyException(e));
            Files.writeString(directory.resolve(ERROR), describe(e));
        }
        System.exit(0); // The user's code may have started threads.
    }

    private static String describe(Throwable error) {
        var root = error;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        var cause = root instanceof IllegalArgumentException ? root.getMessage() : root.toString();
        return (error instanceof StatementException ? error.getMessage() + " " : "") + cause;
    }

    private static JobGraph compile(JobSettings job, String checkpoints) throws Exception {
        var config = JobController.loadConfiguration();
        config.set(
                PipelineOptions.NAME, config.getOptional(PipelineOptions.NAME).orElse(Task.variable("CLUSTER_ID")));
        config.set(CheckpointingOptions.CHECKPOINTS_DIRECTORY, checkpoints);
        job.json()
                .optional("parallelism")
                .ifPresent(slots -> config.set(CoreOptions.DEFAULT_PARALLELISM, slots.asInt()));
        var graph = job.isSql() ? fromSql(job, config) : fromJar(job, config);
        if (!graph.getCheckpointConfig().isCheckpointingEnabled()) {
            throw new IllegalArgumentException(
                    "The job takes no checkpoints. Use streaming mode, or run it with 'bin/submit'.");
        }
        // The controller starts a job that has failed or was cancelled from its last checkpoint.
        graph.getCheckpointConfig()
                .setExternalizedCheckpointRetention(ExternalizedCheckpointRetention.RETAIN_ON_CANCELLATION);
        return graph.getJobGraph(Thread.currentThread().getContextClassLoader(), new JobID());
    }

    private static StreamGraph fromJar(JobSettings job, Configuration config) throws ProgramInvocationException {
        var program = PackagedProgram.newBuilder()
                .setConfiguration(config)
                .setJarFile(job.program().toFile())
                .setEntryPointClassName(job.json().path("class").textValue())
                .setArguments(job.json()
                        .path("args")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toArray(String[]::new))
                .build();
        var graph = (StreamGraph) PackagedProgramUtils.getPipelineFromProgram(
                program, config, config.get(CoreOptions.DEFAULT_PARALLELISM), false);
        Thread.currentThread().setContextClassLoader(program.getUserCodeClassLoader());
        return graph;
    }

    private static StreamGraph fromSql(JobSettings job, Configuration config) throws IOException {
        var statements = SqlScript.parse(new String(Files.readAllBytes(job.program()), UTF_8), System.getenv());
        statements.forEach(statement ->
                statement.setting().ifPresent(entry -> config.setString(entry.getKey(), entry.getValue())));
        if (statements.stream().noneMatch(SqlScript.Statement::isInsert)) {
            throw new IllegalArgumentException("The SQL has no INSERT statement.");
        }
        var environment = new StreamExecutionEnvironment(config);
        var tables = StreamTableEnvironment.create(
                environment,
                EnvironmentSettings.newInstance().withConfiguration(config).build());
        var inserts = tables.createStatementSet();
        for (var statement : statements) {
            try {
                if (statement.isInsert()) {
                    inserts.addInsertSql(statement.text());
                } else if (statement.isQuery()) {
                    throw new IllegalArgumentException("A query needs INSERT INTO and a table for its result.");
                } else if (statement.setting().isEmpty()) {
                    tables.executeSql(statement.text());
                }
            } catch (RuntimeException e) {
                throw new StatementException(statement.line(), e);
            }
        }
        inserts.attachAsDataStream();
        return environment.getStreamGraph();
    }

    private static final class StatementException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StatementException(int line, Throwable cause) {
            super("The statement at line %d is invalid:".formatted(line), cause);
        }
    }
}

package io.moorage.replay.trace;

import io.moorage.api.Resources;
import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.history.History;
import io.moorage.replay.history.PastTask;
import io.moorage.workload.gang.Gang;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Converts the benchmarks' traces to histories. Services have the role {@code services}, and all other work {@code batch}. */
public final class TraceHistory {
    private static final String BATCH = "batch";
    private static final int DISK_MIB = 1 << 20;
    private static final double SECONDS_MAX = 366 * 24 * 3600;
    private static final double AMOUNT_MAX = 1e8;
    private static final int GPUS_MAX = 64;
    private static final int MACHINES_MAX = 50_000;
    private static final int GANG_MEMBERS_MAX = 20_000_000;

    /** The machines of a trace that names none are this much more than its mean request. */
    private static final double SPARE = 1.25;

    private static final Map<String, Double> MACHINE = size(Workload.MACHINE_CPUS, Workload.MACHINE_MEM_MIB, 0);

    private TraceHistory() {}

    /** Reads a directory with {@code batch.csv}, such a file, a pod list, or a file in the Standard Workload Format. */
    public static History read(Path path) {
        var name = String.valueOf(path.getFileName());
        if (Files.isDirectory(path)) {
            var pods = TraceFiles.matching(path, TraceFiles.POD_LISTS);
            if (!pods.isEmpty() && TraceFiles.matching(path, "batch.csv{,.gz}").isEmpty()) {
                return pods(pods.getFirst());
            }
            return sized(
                    path,
                    TraceFiles.matching(path, "services.csv{,.gz}").isEmpty()
                            ? TraceFiles.readBatch(path)
                            : TraceFiles.read(path));
        }
        if (name.matches("(?i).*\\.swf(\\.gz)?")) {
            return jobs(SwfReader.read(path));
        }
        return name.matches("(?i).*pod_list.*") ? pods(path) : sized(path, TraceFiles.readBatchFile(path));
    }

    private static History sized(Path path, Workload workload) {
        double cpus =
                workload.services().stream().mapToDouble(Workload.Service::cpus).sum()
                        + workload.batchCpuHours() * 3600 / Math.max(1, workload.seconds());
        int machines = (int)
                Math.ceil(SPARE * Math.max(cpus / Workload.MACHINE_CPUS, Math.max(0.5, workload.serviceMachinesMin())));
        var notes = new ArrayList<>(TraceFiles.ignoredColumns(path));
        notes.add(
                "The trace names no machines. The replay has %d with 64 CPUs and 256 GiB, a quarter more than its mean request."
                        .formatted(machines));
        return of(workload, machines, History.Header.plain(workload.seconds(), notes));
    }

    public static History of(Workload workload, int machines, History.Header header) {
        var tasks = new ArrayList<PastTask>();
        for (var service : workload.services()) {
            var use = Optional.of(new PastTask.Use(service.usedCpus(), service.usedMemMib()));
            var resources = request(service.cpus(), service.memMib(), 0);
            tasks.add(new PastTask(
                    "service",
                    "/s" + tasks.size(),
                    "services",
                    resources,
                    0,
                    Optional.empty(),
                    header.seconds(),
                    "running",
                    Optional.empty(),
                    use));
        }
        for (var task : workload.tasks()) {
            var use = Optional.of(new PastTask.Use(List.of(task.usedCpus()), List.of(task.usedMemMib())));
            tasks.add(task(
                    tasks.size(),
                    request(task.cpus(), task.memMib(), 0),
                    task.submit(),
                    task.seconds(),
                    Optional.empty(),
                    use));
        }
        return new History(header, agents(Collections.nCopies(machines, MACHINE)), tasks);
    }

    /** A job is a gang of tasks with one CPU. If some job is too large for that, each is one task on one large agent. */
    private static History jobs(JobList list) {
        boolean gangs = list.jobs().stream().allMatch(job -> job.processors() <= Gang.MEMBERS_MAX);
        if (gangs && list.jobs().stream().mapToLong(JobList.Job::processors).sum() > GANG_MEMBERS_MAX) {
            throw new ReplayException(
                    "The trace expands to more than the limit of %d tasks, one for each processor of a job."
                            .formatted(GANG_MEMBERS_MAX));
        }
        var machines = new ArrayList<Map<String, Double>>();
        int agentCpus = gangs ? Workload.MACHINE_CPUS : list.processors();
        for (int left = list.processors(); left > 0; left -= agentCpus) {
            machines.add(size(Math.min(left, agentCpus), Math.min(left, agentCpus) * 1024.0, 0));
        }
        var tasks = new ArrayList<PastTask>();
        for (int i = 0; i < list.jobs().size(); i++) {
            var job = list.jobs().get(i);
            var terms = PastTask.Terms.limited(
                    Optional.of((double) job.limit()), Optional.of("g" + i).filter(any -> gangs));
            double submit = (double) (job.submit() - list.jobs().getFirst().submit());
            var member = task(
                    i,
                    request(gangs ? 1 : job.processors(), 32, 0),
                    submit,
                    (double) job.seconds(),
                    Optional.of(terms),
                    Optional.empty());
            tasks.addAll(Collections.nCopies(gangs ? job.processors() : 1, member));
        }
        var skipped =
                "%d records of the trace describe no job that could run, and are left out.".formatted(list.skipped());
        return history(machines, tasks, list.skipped() > 0 ? List.of(skipped) : List.of());
    }

    /** Reads the columns of Alibaba's openb trace. The node list is beside the pod list. */
    private static History pods(Path file) {
        var nodeLists = TraceFiles.matching(file.toAbsolutePath().resolveSibling(""), TraceFiles.NODE_LISTS);
        if (nodeLists.isEmpty()) {
            throw TraceTable.invalid(file, "Its directory has no file %s.".formatted(TraceFiles.NODE_LISTS));
        }
        var machines = TraceTable.read(nodeLists.getFirst(), "cpu_milli", "memory_mib", "gpu").stream()
                .map(row -> size(
                        row.number("cpu_milli", 0, AMOUNT_MAX) / 1000,
                        row.number("memory_mib", 0, AMOUNT_MAX),
                        row.number("gpu", 0, GPUS_MAX)))
                .toList();
        var tasks = new ArrayList<PastTask>();
        for (var row : TraceTable.read(
                file, "cpu_milli", "memory_mib", "num_gpu", "gpu_milli", "creation_time", "deletion_time")) {
            double count = row.number("num_gpu", 0, GPUS_MAX);
            double gpus = count == 1 ? row.number("gpu_milli", 0, 1000) / 1000 : count;
            var resources = request(
                    row.number("cpu_milli", 0, AMOUNT_MAX) / 1000, row.number("memory_mib", 0, AMOUNT_MAX), gpus);
            double created = row.number("creation_time", 0, SECONDS_MAX);
            double started = row.has("scheduled_time") ? row.number("scheduled_time", created, SECONDS_MAX) : created;
            double seconds = row.number("deletion_time", started, SECONDS_MAX) - started;
            tasks.add(task(tasks.size(), resources, created, seconds, Optional.empty(), Optional.empty()));
        }
        return history(
                machines,
                tasks,
                List.of("The machines are those of '%s'. GPU models are ignored."
                        .formatted(nodeLists.getFirst().getFileName())));
    }

    private static History history(List<Map<String, Double>> machines, List<PastTask> tasks, List<String> notes) {
        double seconds = tasks.stream().mapToDouble(PastTask::end).max().orElse(0);
        return new History(History.Header.plain(seconds, notes), agents(machines), tasks);
    }

    private static PastTask task(
            int number,
            Map<String, Double> resources,
            double submit,
            double seconds,
            Optional<PastTask.Terms> terms,
            Optional<PastTask.Use> use) {
        return new PastTask(
                BATCH, "j" + number, BATCH, resources, submit, Optional.empty(), seconds, "finished", terms, use);
    }

    private static List<History.Change> agents(List<Map<String, Double>> sizes) {
        if (sizes.size() > MACHINES_MAX) {
            throw new ReplayException(
                    "The trace needs %d machines, and the limit is %d.".formatted(sizes.size(), MACHINES_MAX));
        }
        return IntStream.range(0, sizes.size())
                .mapToObj(i -> new History.Change(0, "agent", "a" + i, sizes.get(i), Map.of()))
                .toList();
    }

    private static Map<String, Double> request(double cpus, double mem, double gpus) {
        return gpus == 0
                ? Map.of(Resources.CPUS, cpus, Resources.MEM, mem)
                : Map.of(Resources.CPUS, cpus, Resources.MEM, mem, Resources.GPUS, gpus);
    }

    private static Map<String, Double> size(double cpus, double mem, double gpus) {
        var amounts = new TreeMap<>(request(cpus, mem, gpus));
        amounts.put(Resources.DISK, (double) DISK_MIB);
        return amounts;
    }
}

package io.moorage.cli.workload.compose;

import io.moorage.workload.format.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Translates the settings of a service that depend on no other service and on no local file. */
final class ContainerSettings {
    private static final double CPUS = 0.1;
    private static final long MEM_MIB = 256;

    /** A job cannot use more than it reserves. */
    private static final long JOB_MEM_MIB = 1024;

    /** Keys whose values become Docker parameters, with the parameter's name if that is not the key with dashes. */
    private static final List<String> PARAMETERS = List.of(
            "cap_add",
            "cap_drop",
            "cgroup_parent",
            "cpu_period",
            "cpu_quota",
            "cpuset=cpuset-cpus",
            "dns",
            "dns_opt",
            "dns_search",
            "domainname",
            "group_add",
            "hostname",
            "ipc",
            "mac_address",
            "mem_swappiness=memory-swappiness",
            "memswap_limit=memory-swap",
            "oom_score_adj",
            "pid",
            "pids_limit",
            "runtime",
            "security_opt",
            "shm_size",
            "stop_signal",
            "userns_mode=userns",
            "uts",
            "working_dir=workdir");

    private ContainerSettings() {}

    static void translate(Service service) {
        command(service);
        resources(service);
        parameters(service);
        service.get("user")
                .optional()
                .filter(user -> !user.isEmpty())
                .ifPresent(user -> service.json().put("user", user));
        service.trace("user", service.get("user"));
        if (service.job()) {
            Stream.of("healthcheck", "labels", "tty", "stop_grace_period", "scale", "restart")
                    .map(service::get)
                    .filter(setting ->
                            setting.present() && !setting.json().asText().equals("no"))
                    .forEach(ContainerSettings::ignoreInJob);
            Stream.of("replicas", "mode")
                    .map(service.get("deploy")::get)
                    .filter(Setting::present)
                    .forEach(ContainerSettings::ignoreInJob);
        } else {
            lifecycle(service);
            HealthChecks.translate(service);
        }
    }

    static void ignoreInJob(Setting setting) {
        setting.skip();
        setting.warn("is ignored, because the service runs once, as a batch job");
    }

    static Optional<String> imageName(Service service) {
        return service.get("image").optional().filter(name -> !name.isBlank());
    }

    static boolean alwaysPulls(Service service) {
        var pull = service.get("pull_policy");
        var policy = pull.optional().orElse("missing");
        if (!policy.matches("always|missing|if_not_present")) {
            pull.warn("is ignored; an agent pulls the image if it lacks it, or at every start with 'always'");
        }
        return policy.equals("always");
    }

    private static void command(Service service) {
        var entrypoint = service.get("entrypoint");
        var command = service.get("command");
        var words = new ArrayList<>(ShellWords.of(entrypoint));
        words.removeIf(word -> word.isEmpty() && entrypoint.list().size() == 1);
        words.addAll(ShellWords.of(command));
        if (words.isEmpty() && entrypoint.present()) {
            throw service.setting().invalid("needs a 'command', because it runs without the image's entrypoint");
        } else if (entrypoint.present()) {
            service.parameter("entrypoint", words.removeFirst());
        } else if (command.present() && words.isEmpty()) {
            command.warn("is empty, so the image's command runs; to run only the entrypoint, name it in 'entrypoint'");
        }
        words.forEach(word -> service.json().withArrayProperty("command").add(word));
        service.trace("command", command);
    }

    /** As in Compose, a container has no limit unless the file sets one. */
    private static void resources(Service service) {
        var limits = service.get("deploy").get("resources").get("limits");
        var reserved = service.get("deploy").get("resources").get("reservations");
        var cpusMax = either(limits.get("cpus").number(), service.get("cpus").number())
                .filter(cpus -> cpus > 0);
        var memMax = either(
                        limits.get("memory").mebibytes(),
                        service.get("mem_limit").mebibytes())
                .filter(mem -> mem > 0);
        var mem = either(
                reserved.get("memory").mebibytes(),
                service.get("mem_reservation").mebibytes());
        var json = service.json()
                .put("cpus", either(reserved.get("cpus").number(), cpusMax).orElse(CPUS));
        if (service.job()) {
            long mib = memMax.orElse(Math.max(JOB_MEM_MIB, mem.orElse(0L)));
            json.put("mem", size(mib));
            if (memMax.isEmpty()) {
                service.setting()
                        .warn(
                                "runs as a batch job, which reserves %d MiB and is killed above that; set 'mem_limit' for another size"
                                        .formatted(mib));
            }
        } else {
            json.put("mem", size(either(mem, memMax).orElse(MEM_MIB)));
            var max = json.putObject("limits").put("cpus", "unlimited").put("mem", "unlimited");
            cpusMax.ifPresent(cpus -> max.put("cpus", cpus));
            memMax.ifPresent(mib -> max.put("mem", size(mib)));
        }
        limits.get("pids").optional().ifPresent(pids -> service.parameter("pids-limit", pids));
        for (var device : reserved.get("devices").list()) {
            if (!device.get("capabilities").texts().contains("gpu")) {
                throw device.invalid("is not a GPU; request other devices with 'x-moorage: {resources: ...}'");
            }
            addGpus(service, device);
        }
        service.get("gpus").list().forEach(device -> addGpus(service, device));
    }

    private static String size(long mib) {
        return Units.size((double) mib);
    }

    private static void addGpus(Service service, Setting device) {
        device.option("capabilities").skip();
        device.option("driver").matching("nvidia", "nvidia");
        var count = device.orKey("count");
        boolean all = count.optional().orElse("all").matches("all|-1");
        if (all) {
            device.warn("gets one GPU; set 'count' for more");
        }
        service.json()
                .put(
                        "gpus",
                        service.json().path("gpus").asInt()
                                + (all ? 1 : count.count().orElse(1)));
    }

    private static <T> Optional<T> either(Optional<T> preferred, Optional<T> other) {
        return preferred.or(() -> other);
    }

    private static void parameters(Service service) {
        for (var entry : PARAMETERS) {
            var names = List.of(entry.split("=", -1));
            var setting = service.get(names.getFirst());
            if (entry.matches("ipc|pid") && setting.optional().orElse("").matches("(service|container):.*")) {
                throw setting.invalid(
                        "cannot refer to another service, which can run on another agent; use a pod (docs/workloads/services.md)");
            }
            setting.texts().forEach(value -> service.parameter(names.getLast().replace('_', '-'), value));
        }
        Stream.of("init", "oom_kill_disable", "read_only")
                .filter(key -> service.get(key).flag(false))
                .forEach(key -> service.parameter(key.replace('_', '-'), "true"));
        if (service.get("privileged").flag(false)) {
            service.docker().put("privileged", true);
        }
        service.get("sysctls")
                .pairs()
                .forEach((name, value) -> service.parameter("sysctl", name + "=" + value.orElse("")));
        service.get("ulimits")
                .entries()
                .forEach((name, limit) -> service.parameter(
                        "ulimit",
                        "%s=%s:%s"
                                .formatted(
                                        name,
                                        limit.orKey("soft").text(),
                                        limit.orKey("hard").text())));
        for (var device : service.get("devices").list()) {
            var source = device.orKey("source").text();
            service.parameter(
                    "device",
                    !device.json().isObject()
                            ? source
                            : String.join(
                                    ":",
                                    source,
                                    device.get("target").optional().orElse(source),
                                    device.get("permissions").optional().orElse("rwm")));
        }
        var hosts = service.get("extra_hosts");
        if (hosts.json().isObject()) {
            hosts.entries()
                    .forEach((name, addresses) ->
                            addresses.texts().forEach(address -> addHost(service, name + ":" + address)));
        } else {
            hosts.texts().forEach(entry -> addHost(service, entry));
        }
    }

    private static void addHost(Service service, String entry) {
        service.parameter("add-host", entry.replace('=', ':').replaceAll("[\\[\\]]", ""));
    }

    private static void lifecycle(Service service) {
        var json = service.json();
        var deploy = service.get("deploy");
        var replicas =
                either(deploy.get("replicas").count(), service.get("scale").count());
        if (deploy.get("mode")
                .matching("global|replicated", "'replicated' or 'global' (for a job, use 'moor batch run')")
                .equals(Optional.of("global"))) {
            json.put("everyAgent", true);
            replicas.ifPresent(count -> json.put("instances", count));
        } else {
            json.put("instances", replicas.orElse(1));
        }
        Lifecycle.translate(service);
        // Many images take PORT as the port to listen on, and have their own default.
        service.label("MOORAGE_ADDRESS_VARIABLES", "false");
        if (service.get("tty").flag(false)) {
            service.get("tty").warn("is ignored; use 'moor exec -it'");
        }
        Stream.of(deploy.get("labels"), service.get("labels"))
                .forEach(labels -> labels.pairs().forEach((key, value) -> service.label(key, value.orElse(""))));
    }
}

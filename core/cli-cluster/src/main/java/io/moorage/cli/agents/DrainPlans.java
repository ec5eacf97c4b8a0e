package io.moorage.cli.agents;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.volumes.named.VolumeText;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.AgentApi;
import io.moorage.protocol.api.AgentApi.DrainPlan;
import io.moorage.protocol.api.AgentApi.DrainedVolume;
import java.util.List;
import java.util.stream.Stream;

/** Prints the plan for the drain of one agent, and the progress of its named volumes. */
final class DrainPlans {
    private final AskingVerb verb;
    private final ApiRequest<Empty, DrainPlan> request;
    private List<String> printed = List.of();

    DrainPlans(AskingVerb verb, String agentId) {
        this.verb = verb;
        request = ApiRequest.of(AgentApi.GET_DRAIN_PLAN, agentId).query("partial", true);
    }

    /** Returns whether the drain could finish. */
    boolean preview(String name, boolean killsAtOnce) {
        var failure = "Cannot plan the drain of agent '%s'.".formatted(name);
        var answer = verb.master().send(request);
        var plan = request.read(answer.orFail(failure, "Check the agent's status with 'moor agents'."));
        verb.answer(answer.json());
        var tasks = new Table("TASK", "ROLE", "PLAN");
        plan.tasks()
                .forEach(task -> tasks.row(Task.name(task.id()), task.role(), describe(task.outcome(), killsAtOnce)));
        var volumes = new Table("VOLUME", "ROLE", "USED", "PLAN");
        plan.volumes()
                .forEach(planned -> volumes.row(
                        planned.volume().name(),
                        planned.volume().role(),
                        planned.volume().usedBytes().map(VolumeText::bytes).orElse(""),
                        describe(planned)));
        Stream.of(tasks, volumes).filter(table -> !table.isEmpty()).forEach(table -> verb.say(table.toString()));
        long blocked = plan.volumes().stream()
                .filter(planned -> planned.obstacle().isPresent())
                .count();
        var verdict = blocked > 0
                ? "would wait for %s that cannot move. Its tasks would still be killed at the deadline"
                        .formatted(Words.count(blocked, "volume"))
                : "would stop %s and move %s"
                        .formatted(
                                Words.count(plan.tasks().size(), "task"),
                                Words.count(plan.volumes().size(), "volume"));
        verb.say("A drain of agent '%s' %s. Nothing was changed."
                .formatted(name, plan.connected() ? verdict : "would wait for it to reconnect"));
        return plan.connected() && blocked == 0;
    }

    /** Prints what has changed since the last call, and returns a line for each volume that is left. */
    List<String> printProgress() {
        var plan = request.read(verb.master()
                .send(request)
                .orFail("Cannot list the agent's volumes.", "Draining continues. Run 'moor volume list'."));
        var lines = plan.volumes().stream()
                .map(planned -> "Volume '%s' of role '%s' %s"
                        .formatted(planned.volume().name(), planned.volume().role(), describe(planned)))
                .map(line -> line.endsWith(".") ? line : line + ".")
                .toList();
        lines.stream().filter(line -> !printed.contains(line)).forEach(verb::say);
        printed = lines;
        return lines;
    }

    private static String describe(DrainedVolume planned) {
        return planned.obstacle()
                .map("is blocked: "::concat)
                .or(() -> planned.volume()
                        .move()
                        .flatMap(any -> planned.volume().activity())
                        .map("is "::concat))
                .orElse("moves to agent '%s'".formatted(planned.targetHostname().orElse("")));
    }

    private static String describe(String outcome, boolean killsAtOnce) {
        return switch (outcome) {
            case "stopped" -> "stops until the agent is reactivated, because its persistent volume cannot move";
            case "follows-volume" ->
                (killsAtOnce ? "is killed at once" : "stops once its volume is copied")
                        + ", and restarts where the volume goes";
            case "replaced" ->
                killsAtOnce ? "is killed at once, and then replaced" : "is replaced first if another agent can run it";
            case "stranded" -> "is killed and stays down, because no other agent has room for it";
            case "asked" -> killsAtOnce ? "is killed at once" : "may finish or move; is killed by the deadline";
            default -> "is killed";
        };
    }
}

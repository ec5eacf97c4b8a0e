package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.RecordMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** An operator whose function is a program in any language. The README of this module describes the protocol. */
@Internal
public final class ProgramOperator implements SchedulerFactory {
    private static final Duration DELAY_MAX = Duration.ofDays(366);
    private static final Set<String> COMMON_FIELDS = Set.of("moorage", "kind", "id", "role", "source", "notify");

    private final RecordMapper mapper = new RecordMapper();
    private final Program program;
    private final OperatorKind kind;

    /** The connection to the program. */
    @Internal
    @FunctionalInterface
    public interface Program {
        /** Sends a line, and returns the response within a scheduler's deadline. An exception's message is a clause with the cause. */
        String call(String line) throws IOException;
    }

    /** Reads the program's first line, and throws {@link IllegalArgumentException} if it is no valid declaration. */
    public ProgramOperator(String declaration, Program program) {
        this.program = program;
        var json = parse(declaration);
        MessageShape.require(
                json.path("protocol").asInt() == OperatorDeclaration.PROTOCOL,
                "declaration.protocol",
                "must be " + OperatorDeclaration.PROTOCOL);
        MessageShape.check(json, OperatorDeclaration.class, "declaration");
        var declared = mapper.read(json, OperatorDeclaration.class);
        MessageShape.require(
                declared.kind().matches("[a-z][a-z0-9-]{0,62}"),
                "declaration.kind",
                "must start with a lower-case letter, followed by up to 62 more, digits or hyphens");
        for (var field : declared.fields()) {
            MessageShape.require(!COMMON_FIELDS.contains(field.name()), field.name(), "is a field of every kind");
        }
        kind = new OperatorKind(
                declared.kind(),
                declared.fields().stream()
                        .map(OperatorDeclaration.DeclaredField::toField)
                        .toList(),
                declared.actions().entrySet().stream()
                        .map(action -> Operator.action(action.getKey(), action.getValue()))
                        .toList(),
                definition -> {},
                this::call,
                OperatorHooks.NONE);
    }

    /** Returns the name of the declared kind. */
    public String kind() {
        return kind.name();
    }

    @Override
    public SchedulerDescription describe() {
        return OperatorScheduler.describeOperator(kind.name());
    }

    @Override
    public Scheduler create(Start start) {
        return new OperatorScheduler(start, kind);
    }

    private OperatorOutput call(OperatorInput input) {
        try {
            var response = parse(program.call(JsonText.print(mapper.write(input))));
            if (response.has("error")) {
                throw new OperatorFailedException(response.get("error").asText());
            }
            return read(response, input);
        } catch (IOException e) {
            throw new OperatorFailedException("no response: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new OperatorFailedException("an invalid response: " + e.getMessage());
        }
    }

    private OperatorOutput read(JsonNode response, OperatorInput input) {
        MessageShape.check(response, OperatorOutput.class, "output");
        var output = mapper.read(response, OperatorOutput.class);
        MessageShape.require(
                output.askAgainAt()
                        .filter(input.now().plus(DELAY_MAX)::isBefore)
                        .isEmpty(),
                "output.askAgainAt",
                "must be within a year");
        MessageShape.require(
                output.requests().stream().allMatch(request -> request.everySeconds() <= DELAY_MAX.toSeconds()),
                "output.requests",
                "must be repeated within a year, or never");
        return output;
    }

    private static JsonNode parse(String line) {
        if (JsonText.parse(line) instanceof Parsed.Document(var json)) {
            return json;
        }
        throw new IllegalArgumentException("the line '%.80s' is not JSON".formatted(line));
    }
}

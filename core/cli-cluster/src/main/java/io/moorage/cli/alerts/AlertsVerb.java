package io.moorage.cli.alerts;

import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.AlertApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "alerts",
        description = "Show or test the alerts that the masters send to the setting 'alert-webhook'.",
        footer = {
            "",
            "list   show the open alerts and the state of their delivery",
            "test   send a test alert, and report the receiver's response",
            "",
            "A message is JSON with id, event (problems or test), cluster, time, text and alerts.",
            "Each alert has id, event (started, escalated or ended), severity, type, subjectType,",
            "subject, title, message and since. Beyond 50, alerts are only counted, in omitted.",
            "Up to 1,000 alerts are open about agents, 500 about workloads, and 100 about each",
            "other type of subject. While 20 messages wait for the receiver, further changes are",
            "combined, and a problem that ends meanwhile is not sent."
        })
public final class AlertsVerb extends AskingVerb {
    enum Action {
        list,
        test
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    public AlertsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        switch (action) {
            case list -> list();
            case test -> test();
        }
        return ExitCode.OK;
    }

    private void list() {
        var status = call(
                ApiRequest.of(AlertApi.GET_ALERTS),
                "Cannot list the alerts.",
                "Run 'moor doctor' to diagnose the problem.");
        if (status.receiver().isEmpty()) {
            say(
                    status.enabled()
                            ? "Alerts are on. Only operators can see them."
                            : "Alerts are off. Run 'moor settings set alert-webhook=URL'.");
            return;
        }
        say("Alerts go to %s. Last delivery: %s. Queued messages: %d."
                .formatted(
                        status.receiver().get(),
                        status.deliveredAt()
                                .map(at -> ago(TextNode.valueOf(at)))
                                .orElse("none"),
                        status.queued()));
        status.error().ifPresent(this::warn);
        var table = new Table("SEVERITY", "SINCE", "PROBLEM");
        status.open()
                .forEach(alert -> table.row(alert.severity(), ago(TextNode.valueOf(alert.since())), alert.title()));
        say(status.open().isEmpty() ? "No alert is open.\n" : table);
    }

    private void test() {
        var failure = "Cannot send a test alert.";
        var request = ApiRequest.of(AlertApi.TEST_ALERTS).with(new Empty()).takingMinutes();
        var response = master().send(request).orFail(failure, "Fix the error above and retry.");
        var error = request.read(response).error();
        if (error.isPresent()) {
            throw FailedException.refused(failure, error.get(), "Check the receiver and the setting 'alert-webhook'.");
        }
        answer(response.json());
        say("The webhook accepted the test alert.");
    }
}

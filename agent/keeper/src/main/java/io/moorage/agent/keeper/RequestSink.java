package io.moorage.agent.keeper;

import java.util.function.Consumer;

/** Where connections put requests. */
@FunctionalInterface
interface RequestSink {
    /** Responds before it returns and before any later event is published, unless the keeper has stopped. */
    void ask(Message.Request request, Consumer<Message.Reply> answer);
}

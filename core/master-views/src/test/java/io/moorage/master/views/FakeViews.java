package io.moorage.master.views;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.json.RecordWriter;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A {@link FakeMaster} that composes the real views from its own fixed responses. */
final class FakeViews {
    private FakeViews() {}

    static FakeMaster master() throws IOException {
        var master = new FakeMaster();
        for (var view : Composition.VIEWS) {
            master.serve(view.url(), exchange -> {
                try (exchange) {
                    var query = new QueryStringDecoder(exchange.getRequestURI()).parameters();
                    var result = Composition.of(
                            view,
                            name -> Optional.ofNullable(query.get(name)).map(List::getFirst),
                            new MasterClient(MasterAddress.parse(master.address(), "test"), "test"),
                            () -> Terminal.NOW);
                    var body = RecordWriter.write(result).toString().getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                }
            });
        }
        return master;
    }
}

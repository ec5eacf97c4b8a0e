package io.moorage.agent.runtime.fetch;

import java.io.IOException;
import java.nio.file.Path;

/** A file on an HTTP, HTTPS or FTP server. */
record RemoteSource(Downloader downloader, FetchUrl url) implements FetchSource {
    @Override
    public void fetchTo(SandboxWriter writer, Path target) throws IOException, InterruptedException {
        downloader.download(url, (body, announced) -> writer.write(body, target));
    }

    @Override
    public void fill(Slot slot) throws IOException, InterruptedException {
        downloader.download(url, (body, announced) -> {
            try (var out = slot.open(announced)) {
                return body.transferTo(out);
            }
        });
    }
}

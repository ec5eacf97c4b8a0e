package io.moorage.content.image;

import java.io.IOException;
import java.io.InputStream;

/** The files of an image that is to be stored. Their content is not trusted. Blocks; not thread-safe. */
public interface ImageSource {
    ImageConfig config() throws IOException, InterruptedException;

    /** Opens the layer at this position of {@link ImageConfig#diffIds}. It may be compressed. */
    InputStream openLayer(int index) throws IOException, InterruptedException;
}

package io.moorage.content.model;

import io.moorage.api.ModelSource;
import io.moorage.api.bundle.BundleManifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** One object of an S3 bucket, or those below a prefix. The pin is the checksum of their names, sizes and tags. */
final class S3Repository extends ModelRepository {
    private static final String CHANGED =
            "the objects have changed since the submission. Submit the definition again with 'moor run'";

    private final String bucketUrl;
    private final String prefix;
    private final ModelServer server;

    S3Repository(ModelSource source, Optional<String> credentials, ModelTransport transport) throws ModelException {
        super(source);
        var parts = source.url().substring(ModelSource.S3.length()).split("/", 2);
        var bucket = parts[0];
        prefix = parts.length == 1 ? "" : parts[1];
        var region = source.region().orElse("us-east-1");
        // Amazon's certificate does not cover a bucket with a dot.
        var amazon = bucket.contains(".")
                ? "https://s3.%s.amazonaws.com/%s".formatted(region, bucket)
                : "https://%s.s3.%s.amazonaws.com".formatted(bucket, region);
        bucketUrl = source.endpoint()
                .map(url -> withoutFinalSlash(url) + "/" + bucket)
                .orElse(amazon);
        Optional<S3Signature> signature =
                credentials.isEmpty() ? Optional.empty() : Optional.of(new S3Signature(credentials.get(), region));
        server = new ModelServer(
                transport,
                ModelServer.parse(bucketUrl),
                url -> signature.map(one -> one.headers(url, Instant.now())).orElse(Map.of()),
                response -> advice(response, region));
    }

    @Override
    ModelServer server() {
        return server;
    }

    @Override
    public String pin(String revision) throws IOException {
        return digest(list());
    }

    @Override
    public List<ModelFile> files() throws IOException {
        var files = list();
        if (!digest(files).equals(source.pin())) {
            throw new ModelException(CHANGED);
        }
        return files;
    }

    private static String digest(List<ModelFile> files) {
        return BundleManifest.digest(files.stream()
                .map(file -> file.path() + "\n" + file.bytes() + "\n" + file.expected() + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    private List<ModelFile> list() throws IOException {
        var selection = new FileSelection(source);
        var continuation = "";
        do {
            selection.nextPage();
            var query = (continuation.isEmpty() ? "" : "continuation-token=" + ModelServer.escape(continuation) + "&")
                    + "list-type=2&prefix=" + ModelServer.escape(prefix);
            try (var response = server.get(ModelServer.parse(bucketUrl + "/?" + query), Map.of())) {
                var page = xml(ModelServer.document(response));
                var objects = page.getElementsByTagName("Contents");
                for (int i = 0; i < objects.getLength(); i++) {
                    offer(selection, (Element) objects.item(i));
                }
                continuation = text(page, "IsTruncated").equals("true") ? text(page, "NextContinuationToken") : "";
            }
        } while (!continuation.isEmpty());
        return selection.files();
    }

    private void offer(FileSelection selection, Element object) throws ModelException {
        var key = text(object, "Key");
        var directory = prefix.isEmpty() ? "" : withoutFinalSlash(prefix) + "/";
        // The listing also has the markers of directories, and names that merely start with the prefix.
        if (key.endsWith("/") || !(key.equals(prefix) || key.startsWith(directory))) {
            return;
        }
        var size = text(object, "Size");
        selection.offer(new ModelFile(
                key.substring(key.equals(prefix) ? key.lastIndexOf('/') + 1 : directory.length()),
                size.matches("\\d{1,18}") ? Long.parseLong(size) : -1,
                ModelServer.parse(bucketUrl + "/" + ModelServer.escapePath(key)),
                ModelFile.Check.ENTITY_TAG,
                text(object, "ETag").replaceAll("[^!#-~]", "")));
    }

    private static String text(Element parent, String name) {
        var found = parent.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent();
    }

    private static Element xml(byte[] bytes) throws IOException {
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", "16");
            var parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return parser.parse(new ByteArrayInputStream(bytes)).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new ModelException("the response is not an S3 listing. Check 'endpoint'");
        }
    }

    private static String advice(ModelTransport.Response response, String region) {
        if (response.status() == 412) {
            return " because " + CHANGED;
        }
        return response.header("x-amz-bucket-region")
                .filter(actual -> !actual.equals(region))
                .map(actual ->
                        " because the bucket is in another region. Set 'region' to " + ModelException.quote(actual))
                .orElse(
                        ". Check the bucket and 'region', and that 'token' names credentials that may list and read it");
    }
}

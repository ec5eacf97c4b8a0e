import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.TreeSet;

/** The text of THIRD-PARTY-NOTICES.txt. */
final class Notices {
    private static final String RULE = "=".repeat(80);

    private final StringBuilder out = new StringBuilder("""
            Moorage includes the third-party software below. This file has three parts: the components, the license
            and notice files that they contain, and the standard texts of the licenses that they declare.
            The licenses of an included Java runtime are in runtime/legal. Paths are relative to the installation.
            """);

    private Notices() {}

    static String of(Inventory inventory, Catalog catalog) {
        var notices = new Notices();
        var licenses = new TreeSet<String>();
        notices.heading("Components");
        for (var component : inventory.components.values()) {
            if (!component.path("group").asText().equals(Catalog.OWN_GROUP)) {
                notices.describe(component);
                licenses.addAll(licensesOf(component));
            }
        }
        inventory.texts.forEach((text, files) -> notices.section(String.join("\n", files), text));
        for (var id : licenses) {
            catalog.licenseText(id).ifPresent(text -> notices.section("Standard text of " + id, text));
        }
        return notices.out.toString();
    }

    private void describe(JsonNode component) {
        var group = component.has("group") ? component.get("group").asText() + ":" : "";
        out.append("\n%s%s %s\n"
                .formatted(
                        group,
                        component.path("name").asText(),
                        component.path("version").asText("(version unknown)")));
        field("License", String.join(", ", licensesOf(component)));
        field("Copyright", component.path("copyright").asText());
        field("Remark", component.path("description").asText());
        component.path("externalReferences").findValuesAsText("url").stream()
                .distinct()
                .forEach(url -> field("Project", url));
        component.path("evidence").findValuesAsText("location").stream()
                .map(location -> location.replaceFirst("!/(META-INF/.*)?$", ""))
                .forEach(location -> field("In", location));
    }

    private static List<String> licensesOf(JsonNode component) {
        return component
                .path("licenses")
                .valueStream()
                .map(choice -> choice.at("/license/id")
                        .asText(choice.at("/license/name")
                                .asText(choice.path("expression").asText())))
                .toList();
    }

    private void field(String name, String value) {
        if (!value.isEmpty()) {
            out.append("  %s: %s\n".formatted(name, value));
        }
    }

    private void heading(String title) {
        out.append("\n%s\n%s\n%s\n".formatted(RULE, title, RULE));
    }

    private void section(String title, String text) {
        heading(title);
        out.append('\n').append(text.stripTrailing()).append('\n');
    }
}

package io.moorage.workload.variables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Experimental;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An unquoted YAML value, or the value of a variable. It stays text, exactly as written, unless its field takes a number
 * or a boolean.
 */
@Experimental
public final class PlainScalar extends TextNode {
    private static final long serialVersionUID = 1L;

    /** Excludes leading zeros: 010 is eight in YAML 1.1 and ten in YAML 1.2. */
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?((0|[1-9]\\d{0,30})(\\.\\d{0,30})?|\\.\\d{1,30})([eE][-+]?\\d{1,3})?");

    public PlainScalar(String text) {
        super(text);
    }

    public JsonNode toNumber() {
        return NUMBER.matcher(asText()).matches() ? DecimalNode.valueOf(new BigDecimal(asText())) : this;
    }

    public JsonNode toBoolean() {
        return switch (asText().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on" -> BooleanNode.TRUE;
            case "false", "no", "off" -> BooleanNode.FALSE;
            default -> this;
        };
    }
}

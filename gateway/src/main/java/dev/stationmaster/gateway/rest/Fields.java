package dev.stationmaster.gateway.rest;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.http.FieldText;
import dev.stationmaster.gateway.http.MultipartForm;
import dev.stationmaster.gateway.http.Response;
import java.io.ByteArrayInputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The named values in the body of a request: a JSON object, a form, URL-encoded or in parts, or XML whose
/// elements stand in one root. JSON says what is a number; elsewhere the digits do.
final class Fields {
    private static final int FORM_BYTES_MAX = 1 << 20;

    private final ObjectNode values;
    private final boolean isTyped;
    private final Response ifInvalid;

    private Fields(ObjectNode values, boolean isTyped, Response ifInvalid) {
        this.values = values;
        this.isTyped = isTyped;
        this.ifInvalid = ifInvalid;
    }

    /// @param ifInvalid answers a body that cannot be read, and each value of the wrong type
    static Fields of(String contentType, byte[] body, Response ifInvalid) {
        String type = contentType.toLowerCase(Locale.ROOT);
        if (type.contains("json")) {
            return new Fields(json(body, ifInvalid), true, ifInvalid);
        }
        if (body.length > FORM_BYTES_MAX) {
            throw new RestException(Answers.error(
                    413, "The form of " + body.length + " bytes exceeds the limit of " + FORM_BYTES_MAX + " bytes"));
        }
        Fields fields = new Fields(JsonNodeFactory.instance.objectNode(), false, ifInvalid);
        if (type.startsWith("application/x-www-form-urlencoded")) {
            fields.readForm(new String(body, StandardCharsets.UTF_8));
        } else if (type.startsWith("multipart/form-data")) {
            MultipartForm.decode(contentType, body).orElseThrow(fields::invalid).forEach(fields.values::put);
        } else if (type.contains("xml")) {
            fields.readXml(body);
        } else {
            throw fields.invalid();
        }
        return fields;
    }

    private static ObjectNode json(byte[] body, Response ifInvalid) {
        TokenLimit.violation(body).ifPresent(text -> {
            throw new RestException(Answers.error(413, "The request body " + text));
        });
        try {
            if (Json.mapper().readTree(body) instanceof ObjectNode object) {
                return object;
            }
        } catch (JacksonException _) {
            // Answered below like every other body that is none.
        }
        throw new RestException(ifInvalid);
    }

    private void readForm(String text) {
        for (String pair : text.split("&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                values.put(decoded(pair.substring(0, equals)), decoded(pair.substring(equals + 1)));
            }
        }
    }

    private String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            // A percent sign that no two hexadecimal digits follow.
            throw invalid();
        }
    }

    private void readXml(byte[] body) {
        XMLInputFactory factory = XMLInputFactory.newFactory();
        // Entities could read our files, or grow without end.
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(body));
            reader.nextTag();
            while (reader.nextTag() == XMLStreamReader.START_ELEMENT) {
                values.put(reader.getLocalName(), reader.getElementText());
            }
        } catch (XMLStreamException _) {
            throw invalid();
        }
    }

    /// The text under `name`, `""` when there is none.
    String text(String name) {
        JsonNode value = values.path(name);
        if (isAbsent(value)) {
            return "";
        }
        if (!value.isString()) {
            throw invalid();
        }
        FieldText.violation(name, value.asString()).ifPresent(violation -> {
            throw new RestException(Response.text(400, "Field " + violation));
        });
        return value.asString();
    }

    /// The number under `name`, 0 when there is none.
    long number(String name) {
        JsonNode value = values.path(name);
        if (isAbsent(value) || (!isTyped && value.asString("").isEmpty())) {
            return 0;
        }
        if (isTyped && value.isIntegralNumber() && value.canConvertToLong()) {
            return value.asLong();
        }
        try {
            if (!isTyped) {
                return Long.parseLong(value.asString("").strip());
            }
        } catch (NumberFormatException _) {
            // Answered below.
        }
        throw invalid();
    }

    /// Whether `name` is true; false when it is not there.
    boolean flag(String name) {
        JsonNode value = values.path(name);
        if (isAbsent(value)) {
            return false;
        }
        String text = isTyped && !value.isBoolean() ? "" : value.asString("");
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid();
        };
    }

    /// The texts in the list under `name`, none when there is no list. Only JSON has lists.
    List<String> texts(String name) {
        JsonNode list = values.path(name);
        List<String> texts = new ArrayList<>();
        if (isAbsent(list)) {
            return texts;
        }
        if (!list.isArray()) {
            throw invalid();
        }
        for (JsonNode value : list) {
            if (!value.isString()) {
                throw invalid();
            }
            texts.add(value.asString());
        }
        return texts;
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    private RestException invalid() {
        return new RestException(ifInvalid);
    }
}

package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.gateway.contract.ClusterView;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Gives every response of a link the long names and large numbers of a production cluster.
public final class LongNames {
    public static final String STATION = "eu-west-1.checkout.orders-confirmed-and-paid";
    public static final String GROUP = "invoice-generation-service-production";
    public static final String SCHEMA = "com.example.checkout.order-confirmed";

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("orders", STATION),
            Map.entry("payments", "eu-west-1.checkout.payments-authorized"),
            Map.entry("billing", GROUP),
            Map.entry("mailer", "customer-notification-dispatcher"),
            Map.entry("ledger", "general-ledger-reconciliation"),
            Map.entry("checkout", "storefront-api-7d9f8b6c5d-x2k4q"),
            Map.entry("b-1", "invoice-worker-6c8d7f9b54-h7wzp"),
            Map.entry("b-2", "invoice-worker-6c8d7f9b54-m3qrt"),
            Map.entry("b-3", "invoice-worker-6c8d7f9b54-zk9vb"),
            Map.entry("ana", "anastasia.papadopoulou"),
            Map.entry("region", "shippingAddressRegion"));
    private static final Pattern NAME =
            Pattern.compile("(?<![\\w.+-])(" + String.join("|", NAMES.keySet()) + ")(?![\\w+-])");
    private static final Map<String, String> ORIGINALS =
            NAMES.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
    private static final Pattern SEQUENCE = Pattern.compile("(?i).*(seq|sequence|settledTo|deliveredTo)");
    private static final Pattern AMOUNT = Pattern.compile("(?i).*(lag|messages|undelivered|deadLetters|perSecond)");
    private static final long SEQUENCE_OFFSET = 120_000_000;
    private static final int AMOUNT_FACTOR = 37;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private LongNames() {}

    public static ConsoleLink of(ConsoleLink link) {
        return (ConsoleLink) Proxy.newProxyInstance(
                ConsoleLink.class.getClassLoader(),
                new Class<?>[] {ConsoleLink.class},
                (_, method, arguments) -> call(link, method, arguments == null ? new Object[0] : arguments));
    }

    private static Object call(ConsoleLink link, Method method, Object[] arguments) throws Throwable {
        Object response;
        try {
            response = method.invoke(
                    link, Arrays.stream(arguments).map(LongNames::original).toArray());
        } catch (InvocationTargetException failure) {
            throw failure.getCause();
        }
        boolean isView = response != null && response.getClass().getPackage().equals(ClusterView.class.getPackage());
        return isView ? JSON.treeToValue(enlarge("", JSON.valueToTree(response)), response.getClass()) : response;
    }

    private static Object original(Object argument) {
        return argument instanceof String name ? ORIGINALS.getOrDefault(name, name) : argument;
    }

    private static JsonNode enlarge(String field, JsonNode node) {
        if (node.isObject()) {
            ObjectNode object = NODES.objectNode();
            node.properties()
                    .forEach(entry -> object.set(lengthen(entry.getKey()), enlarge(entry.getKey(), entry.getValue())));
            return object;
        }
        if (node.isArray()) {
            ArrayNode array = NODES.arrayNode();
            node.forEach(element -> array.add(enlarge("", element)));
            return array;
        }
        if (node.isString()) {
            boolean isSchema = field.equals("name") && node.asString().equals("order");
            return NODES.stringNode(isSchema ? SCHEMA : lengthen(node.asString()));
        }
        if (node.isIntegralNumber()
                && node.asLong() > 1
                && SEQUENCE.matcher(field).matches()) {
            return NODES.numberNode(node.asLong() + SEQUENCE_OFFSET);
        }
        if (node.isNumber() && AMOUNT.matcher(field).matches()) {
            return node.isIntegralNumber()
                    ? NODES.numberNode(node.asLong() * AMOUNT_FACTOR)
                    : NODES.numberNode(node.asDouble() * AMOUNT_FACTOR);
        }
        return node;
    }

    private static String lengthen(String text) {
        return NAME.matcher(text).replaceAll(name -> NAMES.get(name.group()));
    }
}

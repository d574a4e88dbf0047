package dev.stationmaster.desktop.feature.schemas;

/// A small, valid definition in each schema format, to start from.
final class SchemaExamples {
    private SchemaExamples() {}

    /// @param kind `json`, `protobuf`, `avro` or `graphql`
    static String of(String kind) {
        return switch (kind) {
            case "protobuf" -> """
                    syntax = "proto3";

                    message Order {
                      int64 id = 1;
                      double amount = 2;
                      string currency = 3;
                    }
                    """;
            case "avro" -> """
                    {
                      "type": "record",
                      "name": "Order",
                      "fields": [
                        {"name": "id", "type": "long"},
                        {"name": "amount", "type": "double"},
                        {"name": "currency", "type": "string", "default": "EUR"}
                      ]
                    }
                    """;
            case "graphql" -> """
                    type Order {
                      id: ID!
                      amount: Float!
                      currency: String
                    }

                    type Query {
                      order(id: ID!): Order
                    }
                    """;
            default -> """
                    {
                      "type": "object",
                      "properties": {
                        "id": {"type": "integer"},
                        "amount": {"type": "number"},
                        "currency": {"type": "string"}
                      },
                      "required": ["id", "amount"]
                    }
                    """;
        };
    }
}

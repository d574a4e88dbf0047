package dev.stationmaster.gateway.message;

/// How a message that a user entered is published.
///
/// @param producer the name that the message reports as its producer
/// @param validatesSchema whether the gateway validates it; brokers that enforce the schema do so regardless
public record SendOptions(String producer, boolean validatesSchema) {
    static final SendOptions CONSOLE = new SendOptions("console", true);
}

package dev.stationmaster.engine.schema.graphql;

import dev.stationmaster.engine.schema.ClientSchema;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.UnreadableException;
import dev.stationmaster.engine.schema.Utf8Payloads;
import dev.stationmaster.engine.schema.Violation;
import graphql.ParseAndValidate;
import graphql.language.Document;
import graphql.language.SourceLocation;
import graphql.parser.InvalidSyntaxException;
import graphql.parser.Parser;
import graphql.parser.ParserEnvironment;
import graphql.parser.ParserOptions;
import graphql.parser.exceptions.ParseCancelledException;
import graphql.parser.exceptions.ParseCancelledTooDeepException;
import graphql.parser.exceptions.ParseCancelledTooManyCharsException;
import graphql.schema.GraphQLSchema;
import graphql.validation.QueryComplexityLimits;
import graphql.validation.ValidationError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Messages are operations. Immutable; the library's validator is made anew for each.
///
/// @param text of the schema, with those it refers to
record GraphqlMessageSchema(GraphQLSchema schema, String text) implements MessageSchema {
    private static final byte[] NONE = {};
    private static final int TOKENS_MAX = 10_000;
    private static final ParserOptions OPTIONS =
            ParserOptions.getDefaultOperationParserOptions().transform(options -> options.maxTokens(TOKENS_MAX));

    @Override
    public Optional<Violation> judge(byte[] payload) {
        return Utf8Payloads.check(payload).or(() -> validate(new String(payload, StandardCharsets.UTF_8)));
    }

    private Optional<Violation> validate(String operation) {
        try {
            Document document = parse(operation);
            Effort effort = new Effort();
            List<ValidationError> errors = effort.on(() ->
                    ParseAndValidate.validate(schema, document, effort, Locale.ROOT, QueryComplexityLimits.DEFAULT));
            return errors.isEmpty() ? Optional.empty() : Optional.of(violation(errors.getFirst()));
        } catch (Brackets.TooDeep e) {
            return Optional.of(new Violation("syntax", "", "the message " + e.getMessage()));
        } catch (ParseCancelledException | ParseCancelledTooDeepException | ParseCancelledTooManyCharsException e) {
            return Optional.of(new Violation(
                    "time",
                    "",
                    "the message exceeds a GraphQL parser limit (" + TOKENS_MAX + " tokens, "
                            + OPTIONS.getMaxCharacters() + " characters or " + OPTIONS.getMaxRuleDepth()
                            + " nested grammar rules)"));
        } catch (Effort.Spent e) {
            return Optional.of(new Violation(
                    "time",
                    "",
                    "the message is too complex to validate: exceeded the limit of " + Effort.STEPS_MAX + " steps"));
        } catch (InvalidSyntaxException e) {
            return Optional.of(
                    new Violation("syntax", "", "the message is not a valid GraphQL operation: " + complaint(e)));
        }
    }

    private static Document parse(String operation) {
        Brackets.refuseDeep(operation);
        return Parser.parse(ParserEnvironment.newParserEnvironment()
                .document(operation)
                .parserOptions(OPTIONS)
                .locale(Locale.ROOT)
                .build());
    }

    private static String complaint(InvalidSyntaxException e) {
        SourceLocation place = e.getLocation();
        String text = SchemaReader.complaint(e);
        return place == null ? text : text + " (line " + place.getLine() + ", column " + place.getColumn() + ")";
    }

    private static Violation violation(ValidationError error) {
        String type = String.valueOf(error.getValidationErrorType());
        String rule = type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
        String field = String.join(".", error.getQueryPath());
        String subject = field.isEmpty() ? "the message" : field;
        return new Violation(rule, field, subject + " " + Complaint.of(error.getDescription()));
    }

    @Override
    public String readable(byte[] payload) throws UnreadableException {
        String operation = new String(payload, StandardCharsets.UTF_8);
        try {
            parse(operation);
        } catch (Brackets.TooDeep e) {
            throw new UnreadableException("the message " + e.getMessage(), -1);
        } catch (InvalidSyntaxException e) {
            throw new UnreadableException("the message is not a valid GraphQL operation: " + complaint(e), -1);
        }
        return operation;
    }

    /// Clients read whatever is legal.
    @Override
    public ClientSchema forClients(String name, int version) {
        return new ClientSchema(text, "", NONE);
    }

    @Override
    public List<String> messages() {
        return List.of();
    }
}

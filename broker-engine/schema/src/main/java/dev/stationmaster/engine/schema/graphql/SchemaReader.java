package dev.stationmaster.engine.schema.graphql;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaLimits;
import dev.stationmaster.engine.schema.SchemaText;
import graphql.GraphQLError;
import graphql.GraphQLException;
import graphql.language.Document;
import graphql.language.SourceLocation;
import graphql.parser.InvalidSyntaxException;
import graphql.parser.Parser;
import graphql.parser.ParserEnvironment;
import graphql.parser.ParserOptions;
import graphql.schema.GraphQLSchema;
import graphql.schema.idl.EchoingWiringFactory;
import graphql.schema.idl.FastSchemaGenerator;
import graphql.schema.idl.ScalarInfo;
import graphql.schema.idl.SchemaParser;
import graphql.schema.idl.TypeDefinitionRegistry;
import graphql.schema.idl.errors.SchemaProblem;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes a schema of its text, or says in which line it fails.
final class SchemaReader {
    private static final int LENGTH_MAX = 2 << 20;
    private static final ParserOptions OPTIONS = ParserOptions.getDefaultSdlParserOptions()
            .transform(options ->
                    options.maxRuleDepth(ParserOptions.MAX_RULE_DEPTH).captureLineComments(false));
    private static final Pattern PLACE = Pattern.compile(" ?\\[@-?\\d+:-?\\d+]");
    private static final Pattern NAME = Pattern.compile("['\"]([\\w.]+)['\"]");

    private SchemaReader() {}

    static GraphQLSchema read(SchemaText schema) throws SchemaFault {
        List<Document> documents = List.of(parse("", schema.text()));
        Definitions.check(documents);
        try {
            TypeDefinitionRegistry types = new TypeDefinitionRegistry();
            for (Document document : documents) {
                types.merge(new SchemaParser().buildRegistry(document));
            }
            return new FastSchemaGenerator()
                    .makeExecutableSchema(types, EchoingWiringFactory.newEchoingWiring(wiring -> {
                        wiring.fieldVisibility(new Effort.Fields());
                        types.scalars().keySet().stream()
                                .filter(name -> !ScalarInfo.isGraphqlSpecifiedScalar(name))
                                .forEach(name -> wiring.scalar(EchoingWiringFactory.fakeScalar(name)));
                    }));
        } catch (SchemaProblem e) {
            throw fault(e.getErrors().getFirst());
        } catch (GraphQLException e) {
            throw e instanceof GraphQLError error
                    ? fault(error)
                    : fault(String.valueOf(e.getMessage()).replaceFirst("^invalid schema:\\s*", ""), 0, 0);
        }
    }

    private static Document parse(String name, String text) throws SchemaFault {
        SchemaLimits.check("the schema has", text.length(), "characters", LENGTH_MAX);
        try {
            Brackets.refuseDeep(text);
            return Parser.parse(ParserEnvironment.newParserEnvironment()
                    .document(text)
                    .parserOptions(OPTIONS)
                    .locale(Locale.ROOT)
                    .build());
        } catch (Brackets.TooDeep e) {
            throw new SchemaFault("the schema " + e.getMessage(), 0, 0, name);
        } catch (InvalidSyntaxException e) {
            SourceLocation at = e.getLocation();
            throw new SchemaFault(complaint(e), at == null ? 0 : at.getLine(), at == null ? 0 : at.getColumn(), name);
        }
    }

    /// What is wrong with a text, schema or operation, without its place.
    static String complaint(InvalidSyntaxException e) {
        String token = e.getOffendingToken();
        if (token == null) {
            return String.valueOf(e.getMessage());
        }
        return token.equals("<EOF>") ? "unexpected end of input" : "unexpected \"" + token + "\"";
    }

    private static SchemaFault fault(GraphQLError error) {
        List<SourceLocation> places = error.getLocations();
        SourceLocation place = places == null || places.isEmpty() ? null : places.getFirst();
        return fault(
                error.getMessage(),
                place == null ? 0 : Math.max(0, place.getLine()),
                place == null ? 0 : Math.max(0, place.getColumn()));
    }

    /// The library names places within its sentences too, and the type at fault first.
    private static SchemaFault fault(String text, int line, int column) {
        String first = text.lines().findFirst().orElse("").strip();
        String plain = PLACE.matcher(first).replaceAll("").replaceFirst("\\.$", "");
        Matcher name = NAME.matcher(plain);
        return new SchemaFault(plain.replaceAll("['\"]", ""), line, column, name.find() ? name.group(1) : "");
    }
}

package dev.stationmaster.engine.schema.graphql;

import dev.stationmaster.engine.schema.SchemaFault;
import graphql.language.AbstractNode;
import graphql.language.Definition;
import graphql.language.DirectiveDefinition;
import graphql.language.Document;
import graphql.language.EnumTypeDefinition;
import graphql.language.EnumValueDefinition;
import graphql.language.FieldDefinition;
import graphql.language.ImplementingTypeDefinition;
import graphql.language.InputObjectTypeDefinition;
import graphql.language.InputValueDefinition;
import graphql.language.NamedNode;
import graphql.language.Node;
import graphql.language.SDLDefinition;
import graphql.language.SDLExtensionDefinition;
import graphql.language.SourceLocation;
import graphql.language.Type;
import graphql.language.TypeDefinition;
import graphql.language.UnionTypeDefinition;
import graphql.schema.idl.ScalarInfo;
import graphql.schema.idl.TypeInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The faults that people make most, names used twice and types that are not there: told with the place of the name,
/// where
/// the library only knows that of its type.
final class Definitions {
    private enum Use {
        INPUT,
        OUTPUT,
        BOTH
    }

    private final Map<String, Use> types = new HashMap<>();

    private Definitions() {}

    static void check(List<Document> documents) throws SchemaFault {
        Definitions known = new Definitions();
        ScalarInfo.GRAPHQL_SPECIFICATION_SCALARS_DEFINITIONS.keySet().forEach(name -> known.types.put(name, Use.BOTH));
        for (Document document : documents) {
            for (Definition<?> definition : document.getDefinitions()) {
                known.add(definition);
            }
        }
        for (Definition<?> definition : documents.getFirst().getDefinitions()) {
            known.check(definition);
        }
    }

    private void add(Definition<?> definition) throws SchemaFault {
        if (!(definition instanceof SDLDefinition)) {
            throw fault(definition, "", "operations and fragments are not allowed in a schema");
        }
        if (definition instanceof TypeDefinition<?> type && !(definition instanceof SDLExtensionDefinition)) {
            Use use = switch (type) {
                case ImplementingTypeDefinition<?> _ -> Use.OUTPUT;
                case UnionTypeDefinition _ -> Use.OUTPUT;
                case InputObjectTypeDefinition _ -> Use.INPUT;
                default -> Use.BOTH;
            };
            if (types.put(type.getName(), use) != null) {
                throw fault(definition, type.getName(), "type " + type.getName() + " is already defined");
            }
        }
    }

    private void check(Definition<?> definition) throws SchemaFault {
        switch (definition) {
            case ImplementingTypeDefinition<?> type -> fields(type.getName(), type.getFieldDefinitions());
            case InputObjectTypeDefinition type -> inputs(type.getName(), type.getInputValueDefinitions());
            case EnumTypeDefinition type -> {
                Set<String> names = new HashSet<>();
                for (EnumValueDefinition value : type.getEnumValueDefinitions()) {
                    once(names, type.getName(), value);
                }
            }
            case DirectiveDefinition directive ->
                inputs("@" + directive.getName(), directive.getInputValueDefinitions());
            default -> {}
        }
    }

    private void fields(String owner, List<FieldDefinition> fields) throws SchemaFault {
        Set<String> names = new HashSet<>();
        for (FieldDefinition field : fields) {
            once(names, owner, field);
            type(owner, field, field.getType(), Use.INPUT, "an output type");
            inputs(owner + "." + field.getName(), field.getInputValueDefinitions());
        }
    }

    private void inputs(String owner, List<InputValueDefinition> inputs) throws SchemaFault {
        Set<String> names = new HashSet<>();
        for (InputValueDefinition input : inputs) {
            once(names, owner, input);
            type(owner, input, input.getType(), Use.OUTPUT, "an input type");
        }
    }

    private <T extends AbstractNode<?> & NamedNode<?>> void once(Set<String> names, String owner, T node)
            throws SchemaFault {
        if (!names.add(node.getName())) {
            throw fault(owner, node, "is already defined");
        }
    }

    /// @param wrong what the type must not be for
    private <T extends AbstractNode<?> & NamedNode<?>> void type(
            String owner, T node, Type<?> type, Use wrong, String expected) throws SchemaFault {
        String name = TypeInfo.typeInfo(type).getName();
        Use use = types.get(name);
        if (use == null) {
            throw fault(owner, node, "has unknown type " + name);
        }
        if (use == wrong) {
            throw fault(owner, node, "must have " + expected + ", found " + name);
        }
    }

    private static <T extends AbstractNode<?> & NamedNode<?>> SchemaFault fault(String owner, T node, String text) {
        String name = owner + "." + node.getName();
        return fault(node, name, name + " " + text);
    }

    private static SchemaFault fault(Node<?> node, String name, String text) {
        SourceLocation place = node.getSourceLocation();
        return place == null
                ? new SchemaFault(text, 0, 0, name)
                : new SchemaFault(text, place.getLine(), place.getColumn(), name);
    }
}
